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
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** After the fault, sends each request that worked before it. One that fails is repeated until it works, or has kept failing. Used once. */
final class ApiPass {
    private static final int TRIES = 5;
    private static final Duration PAUSE = Duration.ofMillis(2500);

    /** No request starts later. It leaves room for a host that is busier than during the search. */
    private static final Duration LIMIT = Duration.ofMinutes(4);

    /** Keeps the frequent samples small beside the load. */
    private static final Duration QUICK_LIMIT = Duration.ofSeconds(3);

    /** Three quick tries, or one that blocks. It is well below half of the shortest allowed outage. */
    private static final Duration LASTING = Duration.ofSeconds(2);

    private final List<ApiCall> calls;
    private final Set<ApiCall> exempt;
    private final ApiChanges changes;
    private final HttpUser user;
    private final Timekeeper time;
    private final Map<ApiCall, List<OperationResult>> tries = new HashMap<>();
    private final Map<ApiCall, Long> firstTried = new HashMap<>();

    /** The first request whose tries have failed for {@link #LASTING}. */
    private Optional<ApiCall> lasting = Optional.empty();

    private boolean loggedOut;

    /** @param exempt the calls that are sent only if others need their records */
    ApiPass(List<ApiCall> calls, Set<ApiCall> exempt, ApiChanges changes, HttpUser user, Timekeeper time) {
        this.calls = calls;
        this.exempt = exempt;
        this.changes = changes;
        this.user = user;
        this.time = time;
        calls.forEach(call -> tries.put(call, new ArrayList<>()));
    }

    List<OperationResult> run(ApiCaller caller, BooleanSupplier wanted) throws InterruptedException {
        var goesOn = within(LIMIT, wanted);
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

    /** Sends the first requests once, and returns the first that has failed as only a defect makes it. */
    Optional<OperationResult> firstFailure(ApiCaller caller, BooleanSupplier wanted) throws InterruptedException {
        round(caller, within(QUICK_LIMIT, wanted));
        return calls.stream()
                .flatMap(call -> tries.get(call).stream())
                .filter(result -> result.outcome().isDefect())
                .findFirst();
    }

    /** The requests that have worked, or have failed as only a defect makes them. */
    Set<ApiCall> decided() {
        return calls.stream()
                .filter(call -> tries.get(call).stream()
                        .anyMatch(result -> result.outcome() == CallOutcome.WORKED
                                || result.outcome().isDefect()))
                .collect(Collectors.toSet());
    }

    /** Sends each request, and returns the first that fails for a while as only a defect makes it. */
    Optional<OperationResult> lastingFailure(ApiCaller caller, BooleanSupplier wanted) throws InterruptedException {
        var goesOn = within(LIMIT, () -> wanted.getAsBoolean() && lasting.isEmpty());
        round(caller, goesOn);
        while (calls.stream().anyMatch(call -> failure(call).isPresent()) && goesOn.getAsBoolean()) {
            time.pause(LASTING.dividedBy(2));
            round(caller, goesOn);
        }
        lasting.ifPresent(call -> call.confirmedFailure = failure(call));
        return lasting.flatMap(call -> call.confirmedFailure);
    }

    private BooleanSupplier within(Duration limit, BooleanSupplier wanted) {
        var began = time.nanos();
        return () -> wanted.getAsBoolean() && time.since(began).compareTo(limit) < 0;
    }

    /** How its last try failed. The tries of earlier samples may have used up a rate limit, which must not end their failure. */
    private Optional<OperationResult> failure(ApiCall call) {
        if (!open(call) || tries.get(call).isEmpty()) {
            return Optional.empty();
        }
        var last = tries.get(call).getLast();
        return last.outcome() == CallOutcome.NOT_EXERCISED
                ? call.confirmedFailure
                : Optional.of(last).filter(result -> result.outcome().isDefect());
    }

    private boolean open(ApiCall call) {
        return !exempt.contains(call)
                && changes.objection(call).isEmpty()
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
                send(caller, call);
            }
        }
    }

    private void send(ApiCaller caller, ApiCall call) throws InterruptedException {
        firstTried.putIfAbsent(call, time.nanos());
        var sent = caller.call(call);
        ApiDiscovery.requireUninterrupted();
        loggedOut |= sent.loggedOut();
        var result = sent.worked() ? call.baseline.judge(sent, changes) : sent.result();
        if (result.outcome() == CallOutcome.WORKED) {
            call.confirmedFailure = Optional.empty();
        }
        tries.get(call).add(result);
        if (lasting.isEmpty()
                && failure(call).isPresent()
                && time.since(firstTried.get(call)).compareTo(LASTING) >= 0) {
            lasting = Optional.of(call);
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
