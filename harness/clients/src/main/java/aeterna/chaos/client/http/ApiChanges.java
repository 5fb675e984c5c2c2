package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription;
import aeterna.chaos.client.ApiDescription.ApiLimit;
import aeterna.chaos.client.ApiDescription.ApiOperation;
import aeterna.chaos.client.ApiDescription.ApiRequest;
import aeterna.chaos.client.ApiSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.lang3.StringUtils;

/** How later documents differ from the one before the fault, and so what is not judged. Thread-safe. */
final class ApiChanges {
    private final ApiDescription before;
    private final Map<String, String> leftOut = new HashMap<>();
    private final Map<String, Set<String>> unpromised = new HashMap<>();
    private final Set<String> dropped = new LinkedHashSet<>();

    /** By an operation's identity: the fields that are gone, each with the new one that took its place. */
    private final Map<String, Map<String, String>> moved = new HashMap<>();

    /** By an operation's identity: its limits that a later document does not have. */
    private final Map<String, List<ApiLimit>> changedLimits = new HashMap<>();

    /** The values of enums that only one of the documents has, such as {@code status=paid}. */
    private final Set<String> oneSidedChoices = new HashSet<>();

    private final List<String> ignored;

    /** @param ignored the fields whose values the stack file exempts */
    ApiChanges(ApiDescription before, List<String> ignored) {
        this.ignored = ignored;
        this.before = before;
    }

    synchronized void add(ApiDescription later, ApiSource source) {
        var byIdentity = new HashMap<String, ApiOperation>();
        later.operations().forEach(operation -> byIdentity.put(operation.identity(), operation));
        for (var operation : before.operations()) {
            var identity = operation.identity();
            var successor = byIdentity.get(identity);
            if (successor == null) {
                leftOut.put(identity, "dropped by the release");
                dropped.add(operation.toString());
            } else if (source.skips(successor)) {
                leftOut.put(identity, ApiScope.SKIPPED);
            } else {
                compareFields(operation, successor);
                compareChoices(operation, successor);
                compareLimits(operation, successor);
            }
        }
    }

    private void compareLimits(ApiOperation operation, ApiOperation successor) {
        var rules = successor.limits().stream().map(ApiLimit::rule).toList();
        changedLimits.put(
                operation.identity(),
                operation.limits().stream()
                        .filter(limit -> !rules.contains(limit.rule()))
                        .toList());
    }

    private void compareChoices(ApiOperation operation, ApiOperation successor) {
        successor.choices().stream()
                .filter(choice -> !operation.choices().contains(choice))
                .forEach(oneSidedChoices::add);
        for (var choice : operation.choices()) {
            if (!successor.choices().contains(choice)) {
                oneSidedChoices.add(choice);
                leftOut.put(operation.identity() + " " + choice, "dropped by the release");
                // A longer list may only have pushed it past the limit.
                if (successor.choices().size() < ApiDescription.MOST_CHOICES) {
                    dropped.add("'" + choice + "' of " + operation);
                }
            }
        }
    }

    private void compareFields(ApiOperation operation, ApiOperation successor) {
        var gone = new LinkedHashSet<>(operation.fields());
        successor.fields().forEach(gone::remove);
        var own = unpromised.computeIfAbsent(operation.identity(), any -> new HashSet<>());
        own.addAll(gone);
        gone.stream()
                .filter(field -> !field.contains(".") || !gone.contains(parent(field)))
                .forEach(field -> dropped.add("'" + AnswerFields.shown(field) + "' of " + operation));
        operation.requiredFields().stream()
                .filter(field -> !successor.requiredFields().contains(field))
                .forEach(own::add);
        var added = new LinkedHashSet<>(successor.fields());
        operation.fields().forEach(added::remove);
        var places = moved.computeIfAbsent(operation.identity(), _ -> new HashMap<>());
        gone.forEach(field -> added.stream()
                .filter(other -> sameField(field, other))
                .findFirst()
                .ifPresent(other -> places.put(field, other)));
    }

    /** In another spelling, or with or without an envelope. A serializer's setting does that to a whole API, and its document follows. */
    private static boolean sameField(String one, String other) {
        var first = plain(one);
        var second = plain(other);
        return first.endsWith(second) || second.endsWith(first);
    }

    private static String plain(String field) {
        return "." + field.toLowerCase(Locale.ROOT).replaceAll("[_-]", "");
    }

    private static String parent(String field) {
        return StringUtils.substringBeforeLast(field, ".").replaceFirst("(\\.\\[])+$", "");
    }

    /** Why it is no longer called; empty if it still is. */
    synchronized Optional<String> objection(ApiCall call) {
        var identity = call.operation.identity();
        return Optional.ofNullable(leftOut.getOrDefault(identity, leftOut.get(identity + " " + call.request.choice())));
    }

    /** The fields of its answer that are gone, or are no longer required. */
    synchronized Set<String> unpromised(ApiOperation operation) {
        return Set.copyOf(unpromised.getOrDefault(operation.identity(), Set.of()));
    }

    /** The new field under which the release still promises one that is gone. */
    synchronized Optional<String> movedTo(ApiOperation operation, String field) {
        return Optional.ofNullable(
                moved.getOrDefault(operation.identity(), Map.of()).get(field));
    }

    synchronized List<ApiLimit> changedLimits(ApiOperation operation) {
        return changedLimits.getOrDefault(operation.identity(), List.of());
    }

    /** Whether a field may lose that value. A version may show a value of an enum that it does not know as another one. */
    synchronized boolean mayChange(String field, String value) {
        return ignored.contains(field) || oneSidedChoices.contains(ApiRequest.choiceOf(field, value));
    }

    synchronized List<String> dropped() {
        return List.copyOf(dropped);
    }
}
