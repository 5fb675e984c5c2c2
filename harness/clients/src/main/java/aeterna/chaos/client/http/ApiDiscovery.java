package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription;
import aeterna.chaos.client.ApiDescription.ApiOperation;
import aeterna.chaos.client.ApiDescription.ApiRequest;
import aeterna.chaos.client.http.ApiScope.CallRole;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationResult.CallOutcome;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the generated requests that work every time, and that harm neither the client's session nor other records. Used once. */
final class ApiDiscovery {
    /** The rounds that confirm the requests take about as long again. */
    private static final Duration SEARCH = Duration.ofSeconds(90);

    /** They expose a request that works only once, or only by chance. */
    private static final int CONFIRMATIONS = 2;

    /** No other values help against these. Guesses would only wait for the timeout, or use up a limit. */
    private static final Set<Integer> HOPELESS = Set.of(HttpAnswer.NONE.status(), 401, 405, 429, 501);

    private final HttpPlanEndpoint client;
    private final ApiDescription api;
    private final ApiScope scope;
    private final HarmGuard guard;
    private final Timekeeper time;
    private final long began;

    private final KnownRecords kept = new KnownRecords();
    private final List<ApiCall> working = new ArrayList<>();
    private final List<ApiCall> creations = new ArrayList<>();
    private final Map<String, String> reasons = new HashMap<>();

    /** By operation, the requests that have been sent. */
    private final Map<String, Set<ApiRequest>> tried = new HashMap<>();

    /** @param harmful the reasons by operation, from earlier experiments. It adds those that it finds */
    ApiDiscovery(
            HttpPlanEndpoint client, ApiDescription api, ApiScope scope, Map<String, String> harmful, Timekeeper time) {
        this.client = client;
        this.api = api;
        this.scope = scope;
        guard = new HarmGuard(client, harmful);
        this.time = time;
        began = time.nanos();
    }

    /** False if an operation did harm, so that a new discovery must start without it. */
    boolean run() throws InterruptedException {
        try (var caller = caller(client.timeout())) {
            search(caller, CallRole.LIST);
            // A record may need another one, in any order.
            for (var known = -1; known < working.size(); ) {
                known = working.size();
                search(caller, CallRole.CREATE);
            }
            search(caller, CallRole.LIST);
            search(caller, CallRole.READ);
            guard.watch(caller, readsOfCreatedRecords());
            caller.newRound();
            for (var call : calls()) {
                if (call.role == CallRole.LIST || call.role == CallRole.CREATE) {
                    var _ = caller.call(call);
                }
            }
            search(caller, CallRole.CHANGE);
            // A read may need the effect of a change, as an invoice needs a payment.
            api.operations().stream()
                    .filter(operation -> scope.role(operation) == CallRole.READ)
                    .forEach(read -> tried.remove(read.identity()));
            search(caller, CallRole.READ);
            search(caller, CallRole.DELETE);
            searchVariants(caller);
            for (var round = 0; round < CONFIRMATIONS && !guard.sawHarm(); round++) {
                confirm(caller);
            }
        }
        return !guard.sawHarm();
    }

    ApiCaller caller(Duration timeout) {
        return new ApiCaller(client, scope, kept, creations, timeout);
    }

    KnownRecords kept() {
        return kept;
    }

    /** The requests that work, in the order of a round. */
    List<ApiCall> calls() {
        return working.stream().sorted(Comparator.comparing(call -> call.role)).toList();
    }

    List<OperationResult> results() {
        var byOperation = working.stream().collect(Collectors.groupingBy(call -> call.operation.identity()));
        var results = new ArrayList<OperationResult>();
        for (var operation : api.operations()) {
            var calls = byOperation.getOrDefault(operation.identity(), List.of());
            calls.forEach(call -> results.add(call.result(CallOutcome.WORKED, "")));
            if (calls.isEmpty()) {
                var reason = objection(operation)
                        .orElse(reasons.getOrDefault(operation.identity(), "not reached in " + Words.of(SEARCH)));
                results.add(new OperationResult(operation.toString(), "", CallOutcome.NOT_EXERCISED, reason));
            }
        }
        return results;
    }

    /** The first operation with that role that was tried in vain, and its error. */
    Optional<String> firstFailure(CallRole role) {
        return api.operations().stream()
                // One that lacks a record only shows the failure of another one.
                .sorted(Comparator.comparing(operation -> tried(operation).isEmpty()))
                .filter(operation -> scope.role(operation) == role
                        && reasons.containsKey(operation.identity())
                        && working(operation).findAny().isEmpty())
                .findFirst()
                .map(operation -> operation + ": " + reasons.get(operation.identity()));
    }

    private Optional<String> objection(ApiOperation operation) {
        return guard.objection(operation).or(() -> scope.objection(operation));
    }

    private Set<ApiRequest> tried(ApiOperation operation) {
        return tried.computeIfAbsent(operation.identity(), _ -> new HashSet<>());
    }

    private Stream<ApiCall> working(ApiOperation operation) {
        return working.stream().filter(call -> call.operation.equals(operation));
    }

    private void search(ApiCaller caller, CallRole role) throws InterruptedException {
        var operations = api.operations().stream()
                .filter(operation ->
                        scope.role(operation) == role && objection(operation).isEmpty())
                // The guard checks consecutive queries at once.
                .sorted(Comparator.comparing(operation -> !ApiScope.isQuery(operation)))
                .toList();
        for (var operation : operations) {
            // The first record of a collection is the one that is read, and it should have all fields.
            search(caller, operation, true);
            search(caller, operation, false);
            if (working(operation).findAny().isEmpty()) {
                var sentNothing = tried(operation).isEmpty();
                // The error of a guess says less than that of a documented request.
                firstThatWorks(caller, operation, operation.fallbacks())
                        .filter(_ -> sentNothing)
                        .ifPresent(error -> reasons.put(operation.identity(), error));
            }
        }
        guard.checkRecords(caller);
    }

    private void search(ApiCaller caller, ApiOperation operation, boolean optionalFields) throws InterruptedException {
        if (working(operation).noneMatch(call -> call.request.optionalFields() == optionalFields)) {
            var requests = operation.requests().stream()
                    .filter(request -> request.optionalFields() == optionalFields
                            && request.choice().isEmpty())
                    .toList();
            firstThatWorks(caller, operation, requests).ifPresent(error -> reasons.put(operation.identity(), error));
        }
    }

    /** Adds it to those that work. Returns the first error. */
    private Optional<String> firstThatWorks(ApiCaller caller, ApiOperation operation, List<ApiRequest> requests)
            throws InterruptedException {
        var error = Optional.<String>empty();
        for (var request : requests) {
            if (tried(operation).contains(request)) {
                continue;
            }
            requireUninterrupted();
            var call = new ApiCall(operation, request, scope.role(operation));
            guard.before(caller, call);
            if (!searching()) {
                break;
            }
            var sent = caller.call(call);
            var status = sent.answer().status();
            // Without an answer, it may only wait for a record that does not exist yet.
            if (sent.result().outcome() != CallOutcome.NOT_EXERCISED || status > 0) {
                tried(operation).add(request);
                guard.after(caller, call, sent);
                if (HOPELESS.contains(status)) {
                    tried(operation).addAll(operation.fallbacks());
                }
            }
            if (sent.worked()) {
                working.add(call);
                if (call.role == CallRole.CREATE) {
                    creations.add(call);
                }
                break;
            }
            error = error.or(() -> Optional.of(sent.result().text()));
        }
        return error;
    }

    private boolean searching() {
        return !guard.sawHarm() && time.since(began).compareTo(SEARCH) <= 0;
    }

    /** The confirmations remove the values of an enum that the application refuses. */
    private void searchVariants(ApiCaller caller) throws InterruptedException {
        var variants = new RecordVariants(caller, kept, calls());
        var shapes = new ArrayList<>(creations);
        shapes.addAll(choices(api));
        for (var creation : shapes) {
            // The kept record has the optional fields.
            if (searching() && !creation.request.optionalFields()) {
                working.addAll(variants.readsOf(creation, "created"));
                if (!creations.contains(creation)) {
                    working.add(creation);
                }
            }
        }
    }

    /** That document's requests for the values of enums, in the creations that work. */
    List<ApiCall> choices(ApiDescription document) {
        var known = creations.stream().map(call -> call.operation.identity()).collect(Collectors.toSet());
        return document.operations().stream()
                .filter(operation -> known.contains(operation.identity()))
                .flatMap(operation -> operation.requests().stream()
                        .filter(request -> !request.choice().isEmpty())
                        .map(request -> new ApiCall(operation, request, CallRole.CREATE)))
                .toList();
    }

    private Stream<ApiCall> readsOfCreatedRecords() {
        return working.stream()
                .filter(read ->
                        creations.stream().anyMatch(creation -> read.operation.readsRecordOf(creation.operation)));
    }

    private void confirm(ApiCaller caller) throws InterruptedException {
        caller.newRound();
        for (var call : calls()) {
            requireUninterrupted();
            var sent = caller.call(call);
            if (sent.worked()) {
                call.baseline.learn(sent);
            } else {
                working.remove(call);
                creations.remove(call);
                reasons.put(
                        call.operation.identity(),
                        "did not work every time: " + sent.result().text());
            }
        }
    }

    /** OkHttp turns an interrupt into a failed request. */
    static void requireUninterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
