package aeterna.chaos.client.http;

import aeterna.chaos.client.http.ApiScope.CallRole;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationResult.CallOutcome;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** After the fault, sends each request that worked before it. One that fails is repeated until it works, or has kept failing. Used once. */
final class ApiPass {
    private static final int TRIES = 5;
    private static final Duration PAUSE = Duration.ofMillis(2500);

    /** No request starts later. It leaves room for a host that is busier than during the search. */
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private final List<ApiCall> calls;
    private final ApiChanges changes;
    private final HttpUser user;
    private final Timekeeper time;
    private final Map<ApiCall, List<OperationResult>> tries = new HashMap<>();
    private boolean loggedOut;

    ApiPass(List<ApiCall> calls, ApiChanges changes, HttpUser user, Timekeeper time) {
        this.calls = calls;
        this.changes = changes;
        this.user = user;
        this.time = time;
        calls.forEach(call -> tries.put(call, new ArrayList<>()));
    }

    List<OperationResult> run(ApiCaller caller, BooleanSupplier wanted) throws InterruptedException {
        var began = time.nanos();
        BooleanSupplier goesOn =
                () -> wanted.getAsBoolean() && time.since(began).compareTo(LIMIT) < 0;
        round(caller, goesOn);
        if (loggedOut) {
            // The measured requests may not need the session, and so may not have noticed its end.
            var _ = user.renewSession();
        }
        for (var round = 1; round < TRIES && calls.stream().anyMatch(this::open) && goesOn.getAsBoolean(); round++) {
            time.pause(PAUSE);
            round(caller, goesOn);
        }
        return calls.stream().map(this::result).toList();
    }

    /** Sends each request once, and returns the first that has failed as only a defect makes it. */
    Optional<OperationResult> firstFailure(ApiCaller caller, BooleanSupplier wanted) throws InterruptedException {
        round(caller, wanted);
        return calls.stream()
                .flatMap(call -> tries.get(call).stream())
                .filter(result -> result.outcome().isDefect())
                .findFirst();
    }

    private boolean open(ApiCall call) {
        return changes.objection(call).isEmpty()
                && tries.get(call).stream().noneMatch(result -> result.outcome() == CallOutcome.WORKED);
    }

    private void round(ApiCaller caller, BooleanSupplier goesOn) throws InterruptedException {
        caller.newRound();
        // A request about a record may need any earlier request that created or changed one.
        var needsRecords = calls.stream()
                .anyMatch(call -> open(call) && !call.request.references().isEmpty());
        for (var call : calls) {
            var prepares = needsRecords
                    && call.pinned.isEmpty()
                    && call.role.compareTo(CallRole.CHANGE) <= 0
                    && changes.objection(call).isEmpty();
            if ((open(call) || prepares) && goesOn.getAsBoolean()) {
                var sent = caller.call(call);
                ApiDiscovery.requireUninterrupted();
                tries.get(call).add(sent.worked() ? call.baseline.judge(sent, changes) : sent.result());
                loggedOut |= sent.loggedOut();
            }
        }
    }

    private OperationResult result(ApiCall call) {
        var objection = changes.objection(call);
        if (objection.isPresent()) {
            return call.result(CallOutcome.NOT_EXERCISED, objection.get());
        }
        if (!open(call)) {
            return call.result(CallOutcome.WORKED, "");
        }
        var all = tries.get(call);
        if (all.size() < TRIES) {
            return call.result(CallOutcome.UNDECIDED, "not reached in time");
        }
        // The repeats of a failure may use up a rate limit, which must not hide it.
        var evidence = all.stream()
                .filter(result -> result.outcome() != CallOutcome.NOT_EXERCISED)
                .toList();
        return evidence.size() > 1 ? evidence.getLast() : unproven(all);
    }

    private static OperationResult unproven(List<OperationResult> all) {
        return all.stream()
                .filter(result -> result.outcome() == CallOutcome.NOT_EXERCISED)
                .findFirst()
                .orElseThrow();
    }
}
