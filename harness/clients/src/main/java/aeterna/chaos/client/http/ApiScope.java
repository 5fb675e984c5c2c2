package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription;
import aeterna.chaos.client.ApiDescription.ApiOperation;
import aeterna.chaos.client.ApiDescription.RecordReference;
import aeterna.chaos.client.ApiSource;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Decides from a document alone which operations may be called, and in which order. */
public final class ApiScope {
    private static final Pattern ENDS_SESSION = words("(log|sign) ?(out|off)|revoke");
    private static final Pattern CHANGES_SESSION =
            words("(log|sign) ?in|tokens?|refresh|passwords?|sessions?|2fa|mfa|totp");
    private static final Pattern DESTROYS =
            words("delete|remove|destroy|purge|clear|clean ?up|flush|truncate|drop|wipe|prune"
                    + "|reset|restore|restart|shutdown|deactivate|disable|all|bulk");
    private static final Pattern QUERIES = words("filter|count|search|query|list|paginate|history|validate");

    static final String SKIPPED = "listed under 'skip'";

    private final ApiSource source;
    private final Set<String> referenced;
    private final Set<String> creatable;

    /** A round calls the operations in this order. */
    enum CallRole {
        /** A read that needs no record, and may name some. */
        LIST,
        CREATE,
        CHANGE,
        READ,
        DELETE
    }

    ApiScope(ApiDescription api, ApiSource source) {
        this.source = source;
        referenced = api.operations().stream()
                .flatMap(ApiScope::references)
                .map(RecordReference::collection)
                .collect(Collectors.toSet());
        creatable = api.operations().stream().map(ApiOperation::collection).collect(Collectors.toSet());
    }

    /** Whether the document has a record that a client may create and read by its id. */
    public static boolean hasRecords(ApiDescription api) {
        return api.operations().stream()
                .filter(creation -> creation.obstacle().isEmpty() && !changesSession(creation))
                .anyMatch(creation -> api.operations().stream().anyMatch(read -> read.readsRecordOf(creation)));
    }

    private static Pattern words(String choices) {
        return Pattern.compile("\\b(" + choices + ")\\b");
    }

    private static boolean named(String route, Pattern words) {
        return words.matcher(route.replaceAll("(?<=[a-z])(?=[A-Z])|[_-]", " ").toLowerCase(Locale.ROOT))
                .find();
    }

    /** The tokens of a record that the client has created are not those of its session. */
    private static boolean changesSession(ApiOperation operation) {
        return named(operation.route().replace("*/tokens", "*"), CHANGES_SESSION);
    }

    /** Whether its name says that it only reads, whatever its method. */
    static boolean isQuery(ApiOperation operation) {
        return named(StringUtils.substringAfterLast(operation.route(), "/"), QUERIES);
    }

    private static Stream<RecordReference> references(ApiOperation operation) {
        return operation.requests().stream().flatMap(request -> request.references().values().stream());
    }

    /** Whether its path names a record. */
    static boolean addressesRecord(ApiOperation operation) {
        return references(operation).anyMatch(RecordReference::inPath);
    }

    CallRole role(ApiOperation operation) {
        if (operation.safe()) {
            return addressesRecord(operation) ? CallRole.READ : CallRole.LIST;
        }
        if (operation.newName().isPresent()
                || (operation.method().equals("POST") && referenced.contains(operation.route()))) {
            return CallRole.CREATE;
        }
        return operation.method().equals("DELETE") ? CallRole.DELETE : CallRole.CHANGE;
    }

    /** Whether no client can create its records, so that none of them is in a ledger. */
    boolean isCatalogue(String collection) {
        return !creatable.contains(collection);
    }

    /** Why it must not be called; empty if it may be. */
    Optional<String> objection(ApiOperation operation) {
        if (source.skips(operation)) {
            return Optional.of(SKIPPED);
        }
        if (!operation.safe() && !source.writes()) {
            return Optional.of("'writes' is false");
        }
        if (named(operation.route(), ENDS_SESSION) || (!operation.safe() && changesSession(operation))) {
            return Optional.of("may end the client's session");
        }
        if (!operation.obstacle().isEmpty()) {
            return Optional.of(operation.obstacle());
        }
        var sweeping = operation.collection().isEmpty() || named(operation.route(), DESTROYS);
        return Optional.of("may change records of others")
                .filter(any -> !operation.safe() && !addressesRecord(operation) && sweeping);
    }
}
