package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription;
import aeterna.chaos.client.ApiDescription.ApiOperation;
import aeterna.chaos.client.http.ApiCaller.SentCall;
import aeterna.chaos.client.http.ApiScope.CallRole;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationResult.CallOutcome;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the generated requests that work every time, and that harm neither the client's session nor other records. Used once. */
final class ApiDiscovery {
    /** The rounds that confirm the requests take about as long again. */
    private static final Duration SEARCH = Duration.ofSeconds(40);

    /** They expose a request that works only once, or only by chance. */
    private static final int CONFIRMATIONS = 2;

    /** The records that are read after an operation of unknown reach. */
    private static final int MOST_SENTINELS = 20;

    private final HttpPlanEndpoint client;
    private final ApiDescription api;
    private final ApiScope scope;
    private final Map<String, String> harmful;
    private final Timekeeper time;
    private final long began;

    private final KnownRecords kept = new KnownRecords();
    private final List<ApiCall> working = new ArrayList<>();
    private final List<ApiCall> creations = new ArrayList<>();
    private final Map<String, String> reasons = new HashMap<>();

    /** Each is an operation's identity, and whether the request has optional fields. */
    private final Set<List<Object>> settled = new HashSet<>();

    /** Reads of kept records, with their answers. That of a record that changes by itself is empty. */
    private final Map<ApiCall, Optional<String>> sentinels = new LinkedHashMap<>();

    private Optional<ApiCall> sessionProbe = Optional.empty();
    private boolean harmed;

    /** @param harmful the reasons by operation, from earlier experiments. It adds those that it finds */
    ApiDiscovery(
            HttpPlanEndpoint client, ApiDescription api, ApiScope scope, Map<String, String> harmful, Timekeeper time) {
        this.client = client;
        this.api = api;
        this.scope = scope;
        this.harmful = harmful;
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
            watchRecords(caller);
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
                    .forEach(read -> settled.removeAll(List.of(variant(read, true), variant(read, false))));
            working.forEach(call -> settled.add(variant(call.operation, call.request.optionalFields())));
            search(caller, CallRole.READ);
            search(caller, CallRole.DELETE);
            searchVariants(caller);
            for (var round = 0; round < CONFIRMATIONS && !harmed; round++) {
                confirm(caller);
            }
        }
        return !harmed;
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
                .sorted(Comparator.comparing(operation -> !settled.contains(variant(operation, false))))
                .filter(operation -> scope.role(operation) == role
                        && reasons.containsKey(operation.identity())
                        && working.stream().noneMatch(call -> call.operation.equals(operation)))
                .findFirst()
                .map(operation -> operation + ": " + reasons.get(operation.identity()));
    }

    private Optional<String> objection(ApiOperation operation) {
        return Optional.ofNullable(harmful.get(operation.identity())).or(() -> scope.objection(operation));
    }

    private static List<Object> variant(ApiOperation operation, boolean optionalFields) {
        return List.of(operation.identity(), optionalFields);
    }

    private void search(ApiCaller caller, CallRole role) throws InterruptedException {
        for (var operation : api.operations()) {
            if (scope.role(operation) == role && objection(operation).isEmpty()) {
                // The first record of a collection is the one that is read, and it should have all fields.
                search(caller, operation, true);
                search(caller, operation, false);
            }
        }
    }

    private void search(ApiCaller caller, ApiOperation operation, boolean optionalFields) throws InterruptedException {
        if (settled.contains(variant(operation, optionalFields))) {
            return;
        }
        var waits = false;
        for (var request : operation.requests()) {
            if (request.optionalFields() != optionalFields || !request.choice().isEmpty() || !searching()) {
                continue;
            }
            requireUninterrupted();
            var call = new ApiCall(operation, request, scope.role(operation));
            var sent = caller.call(call);
            // Without an answer, it may only wait for a record that does not exist yet.
            var unsent = sent.result().outcome() == CallOutcome.NOT_EXERCISED
                    && sent.answer().status() <= 0;
            waits |= unsent;
            if (sent.worked() || !waits) {
                settled.add(variant(operation, optionalFields));
            }
            if (!unsent) {
                guard(caller, call, sent);
            }
            if (sent.worked()) {
                working.add(call);
                if (call.role == CallRole.CREATE) {
                    creations.add(call);
                }
                return;
            }
            reasons.put(operation.identity(), sent.result().text());
        }
    }

    private boolean searching() {
        return !harmed && time.since(began).compareTo(SEARCH) <= 0;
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

    /** A request that failed may have had its effect too. */
    private void guard(ApiCaller caller, ApiCall call, SentCall sent) {
        if (call.operation.safe()) {
            if (sessionProbe.isEmpty() && sent.worked() && caller.needsLogin(call)) {
                sessionProbe = Optional.of(call);
            }
        } else if (sessionProbe
                .filter(probe -> caller.callOnKept(probe).loggedOut())
                .isPresent()) {
            leaveOut(call, "ends the client's session");
            if (client.plan().login().isEmpty()) {
                throw new Problem(
                        call.operation + " ended the session of the client '" + client + "', which has no 'login'",
                        "List it under 'openapi.skip'.");
            }
            client.user().logOut();
        } else if (call.subject().isEmpty()
                && sentinels.entrySet().stream().anyMatch(one -> changed(caller, one.getKey(), one.getValue()))) {
            leaveOut(call, "changes records of others");
        }
    }

    private void leaveOut(ApiCall call, String reason) {
        harmful.put(call.operation.identity(), reason);
        harmed = true;
    }

    private void watchRecords(ApiCaller caller) {
        working.stream()
                .filter(read ->
                        creations.stream().anyMatch(creation -> read.operation.readsRecordOf(creation.operation)))
                .limit(MOST_SENTINELS)
                .forEach(read -> {
                    var first = caller.callOnKept(read).answer().body();
                    var second = caller.callOnKept(read);
                    if (second.worked()) {
                        sentinels.put(
                                read, Optional.of(first).filter(second.answer().body()::equals));
                    }
                });
    }

    private static boolean changed(ApiCaller caller, ApiCall read, Optional<String> before) {
        var now = caller.callOnKept(read);
        return now.worked()
                ? before.filter(body -> !body.equals(now.answer().body())).isPresent()
                : HttpOnce.notFound(now.answer().status());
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
