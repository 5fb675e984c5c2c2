package aeterna.chaos.client.http;

import aeterna.chaos.client.FreshValue;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.SavedValues;
import aeterna.chaos.client.http.ApiScope.CallRole;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Derives a {@code write} and a {@code read} for each kind of record that a client can create, and then find by its id. Used once. */
final class GeneratedRecords {
    /** Each must get enough of the client's writes to show how its records read before the fault. */
    private static final int MOST_KINDS = 10;

    private static final Duration LAG = Duration.ofSeconds(3);

    private final HttpPlanEndpoint client;
    private final ApiDiscovery discovery;
    private final ApiChanges changes;
    private final RecordRules rules;
    private final Set<String> fieldNames = new HashSet<>();
    private String obstacle = "no POST that works has a GET by id that works";

    /**
     * How records are compared.
     *
     * @param ignored the fields that the stack file exempts
     * @param presenceOnly whether no field is compared, because it is not known yet which ones the release drops
     */
    record RecordRules(List<String> ignored, boolean presenceOnly, boolean expires, SavedValues saved) {}

    GeneratedRecords(HttpPlanEndpoint client, ApiDiscovery discovery, ApiChanges changes, RecordRules rules) {
        this.client = client;
        this.discovery = discovery;
        this.changes = changes;
        this.rules = rules;
    }

    /** An endpoint for each kind that has proven itself. Throws a {@link Problem} if there is none. */
    List<HttpPlanEndpoint> proven(Timekeeper time) throws InterruptedException {
        var calls = discovery.calls().stream()
                .filter(call -> changes.objection(call).isEmpty())
                .toList();
        var byRoute = new LinkedHashMap<String, HttpPlanEndpoint>();
        try (var caller = discovery.caller(client.timeout())) {
            for (var creation : calls) {
                if (creation.role == CallRole.CREATE
                        && byRoute.size() < MOST_KINDS
                        && !byRoute.containsKey(creation.operation.collection())) {
                    calls.stream()
                            .filter(read -> read.operation.readsRecordOf(creation.operation)
                                    && read.variant().isEmpty())
                            .findFirst()
                            .flatMap(read -> endpoint(caller, creation, read))
                            .ifPresent(endpoint -> byRoute.put(creation.operation.collection(), endpoint));
                }
            }
        }
        var proven = prove(List.copyOf(byRoute.values()), time);
        if (proven.isEmpty()) {
            throw new Problem(
                    "the client '" + client + "' cannot read back what it creates: " + obstacle + firstFailure(),
                    "Give it a login, or 'write' and 'read'. Or remove it from noDataLoss.");
        }
        for (var name : rules.ignored()) {
            if (!fieldNames.contains(name)) {
                throw new Problem(
                        client.plan().named("ignore") + " has '" + name + "', but no record has a field of that name",
                        "Remove it.");
            }
        }
        return proven;
    }

    private String firstFailure() {
        return discovery
                .firstFailure(CallRole.CREATE)
                .map(text -> " (" + text + ")")
                .orElse("");
    }

    private Optional<HttpPlanEndpoint> endpoint(ApiCaller caller, ApiCall creation, ApiCall read) {
        var id = read.subject();
        var capture = id.flatMap(subject -> discovery.kept().idCapture(subject.getValue()));
        var sent = id.flatMap(subject -> discovery.kept().sentId(subject.getValue()))
                .filter(_ -> capture.isEmpty());
        var record = caller.callOnKept(read).answer().json();
        var names = names(record).distinct().toList();
        fieldNames.addAll(names);
        var dropped = changes.unpromised(read.operation).stream()
                .map(field -> StringUtils.substringAfterLast("." + field, "."))
                .toList();
        dropped.forEach(name -> record.findParents(name).forEach(parent -> ((ObjectNode) parent).remove(name)));
        if ((capture.isEmpty() && sent.isEmpty())
                || !Placeholder.LETTERS.shape().matcher(record.toString()).find()) {
            obstacle = read.operation + " returns no text that " + creation.operation + " sent";
            return Optional.empty();
        }
        var base = client.plan();
        var headers = base.headers().keySet();
        var ignored = names.stream()
                .filter(name -> rules.presenceOnly() || rules.ignored().contains(name) || dropped.contains(name))
                .toList();
        var reference = id.orElseThrow().getKey();
        var reading =
                sent.map(chosen -> read.withId(reference, chosen.template())).orElse(read);
        var plan = base.with(
                List.of(creation.step(
                        headers, capture.map(one -> Map.of(reference, one)).orElse(Map.of()))),
                Optional.of(new HttpPlan.RecordRead(
                        reading.step(headers, Map.of()),
                        Optional.empty(),
                        0,
                        rules.expires(),
                        Optional.empty(),
                        ignored)),
                base.headers());
        var parents = caller.keptIds(read);
        parents.putAll(caller.keptIds(creation));
        return Optional.of(client.with(plan, rules.saved(), key -> {
            var values = FreshValue.all(key);
            values.putAll(parents);
            return values;
        }));
    }

    private static Stream<String> names(JsonNode node) {
        return Stream.concat(node.propertyNames().stream(), node.valueStream().flatMap(GeneratedRecords::names));
    }

    /** Two records of each kind must outlast all other writes, and a new login. */
    private List<HttpPlanEndpoint> prove(List<HttpPlanEndpoint> kinds, Timekeeper time) throws InterruptedException {
        var written = new LinkedHashMap<HttpPlanEndpoint, List<String>>();
        for (var kind : kinds) {
            var keys = List.of(ApiCaller.newKey(), ApiCaller.newKey());
            if (keys.stream().allMatch(key -> kind.writeForProof(key).outcome() == Op.Outcome.OK)) {
                written.put(kind, keys);
            }
        }
        client.user().logOut();
        var proven = new ArrayList<HttpPlanEndpoint>();
        for (var kind : written.keySet()) {
            var error = time.until(
                    LAG,
                    LAG.dividedBy(3),
                    () -> written.get(kind).stream()
                            .map(key -> kind.confirm(key, ApiCaller.newKey()).error())
                            .filter(text -> !text.isEmpty())
                            .findFirst(),
                    Optional::isEmpty);
            error.ifPresentOrElse(text -> obstacle = kind.plan().write().get(0) + ": " + text, () -> proven.add(kind));
        }
        return proven;
    }
}
