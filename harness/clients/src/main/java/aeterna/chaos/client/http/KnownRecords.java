package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription.RecordReference;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** For each collection of an API, one record that the client has created, and one that a list has named. Not thread-safe. */
final class KnownRecords {
    private static final Pattern LAST_SEGMENT = Pattern.compile("([^/?#]+)/?(?:[?#].*)?$");

    private final Map<String, HttpAnswer> created = new HashMap<>();
    private final Map<String, HttpAnswer> listed = new HashMap<>();

    /** The first one stays, because records below it may exist already. */
    void created(String collection, HttpAnswer answer) {
        created.putIfAbsent(collection, answer);
    }

    void listed(String collection, HttpAnswer answer) {
        listed.putIfAbsent(collection, answer);
    }

    /** A copy in which that collection needs a new record. */
    KnownRecords without(String collection) {
        var copy = new KnownRecords();
        copy.created.putAll(created);
        copy.listed.putAll(listed);
        copy.created.remove(collection);
        return copy;
    }

    Optional<String> createdId(RecordReference reference) {
        return idCapture(reference).flatMap(capture -> capture.from(created.get(reference.collection())));
    }

    /** Where the answer to a creation has the id. Only a known envelope is opened, because a nested record's id names another record. */
    Optional<Capture> idCapture(RecordReference reference) {
        return Optional.ofNullable(created.get(reference.collection())).flatMap(answer -> {
            var json = answer.json();
            var envelope = json.isObject() && json.size() == 1 ? "$.*" : "$.data";
            return Stream.of(
                            captures(reference, "$"),
                            captures(reference, envelope),
                            Stream.of(Capture.header("Location").matching(LAST_SEGMENT)))
                    .flatMap(some -> some)
                    .filter(capture -> capture.from(answer).isPresent())
                    .findFirst();
        });
    }

    Optional<String> listedId(RecordReference reference) {
        return Optional.ofNullable(listed.get(reference.collection()))
                .flatMap(answer -> captures(reference, answer.json().isArray() ? "$[0]" : "$.*[0]")
                        .flatMap(capture -> capture.from(answer).stream())
                        .findFirst());
    }

    /** The parameter {@code order_slug} may be called {@code slug} in the record. */
    private static Stream<Capture> captures(RecordReference reference, String record) {
        var lastWord = reference.field().replaceFirst(".*([_-]|(?<=[a-z])(?=[A-Z]))", "");
        return Stream.of(reference.field(), lastWord.toLowerCase(Locale.ROOT), "id", "_id", "uuid")
                .filter(name -> name.matches("[\\w-]+"))
                .distinct()
                .map(name -> Capture.jsonPath(record + "['" + name + "']"));
    }
}
