package aeterna.chaos.check;

import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent.OperationInterrupted;
import aeterna.chaos.model.LedgerEvent.OperationsCalled;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationResult.CallOutcome;
import aeterna.chaos.model.OperationResult.CallPass;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Judges the operations of an OpenAPI document. Only a request that worked before the fault can fail.
 *
 * @param needsEvidence false if another finding says that the service is down, which explains a missing pass
 */
record OperationsKeepWorking(boolean needsEvidence) implements Promise {
    private static final int NAMED = 5;

    private record FailedCall(OperationResult result, CallPass pass) {}

    @Override
    public String id() {
        return PromiseIds.OPERATIONS;
    }

    @Override
    public Finding judge(History history) {
        var broken = new ArrayList<FailedCall>();
        var doubts = new ArrayList<String>();
        history.all(OperationsCalled.class)
                .filter(called -> called.pass() == CallPass.BEFORE_FAULT)
                .forEach(before -> judge(history, before, broken, doubts));
        if (!broken.isEmpty()) {
            return broken(history, broken);
        }
        var held = Finding.of(this, Verdict.HELD, "no operation kept failing");
        if (!needsEvidence) {
            return held;
        }
        return doubts.isEmpty()
                ? possiblyLate(history).orElse(held)
                : Finding.of(this, Verdict.VOID, doubts.get(0)).asStandalone().withReason(Reason.CLIENT_FAILED);
    }

    /** Samples cannot tell when an outage began and ended, and have no baseline. So they can rule out HELD, but prove no miss. */
    private Optional<Finding> possiblyLate(History history) {
        return history.all(OperationInterrupted.class)
                .filter(outage -> outage.atMost().compareTo(outage.limit()) > 0)
                .findFirst()
                .map(outage -> Finding.of(this, Verdict.VOID, outage.failure().text())
                        .excusedBy(outage.failure().operation()
                                + " failed with the release, possibly for longer than the limit of "
                                + Words.of(outage.limit()) + ": ")
                        .asStandalone());
    }

    private static void judge(History history, OperationsCalled before, List<FailedCall> broken, List<String> doubts) {
        var client = "client " + before.origin();
        var inPlace = pass(history, before.origin(), CallPass.BEFORE_REMOVAL);
        var atEnd = pass(history, before.origin(), CallPass.AT_END);
        var complete = history.runsRelease()
                ? inPlace.isPresent() || atEnd.isPresent()
                : atEnd.isPresent() && (inPlace.isPresent() || !history.isUpgrade());
        if (!complete) {
            doubts.add(client + " did not finish calling its operations after the fault");
        }
        for (var called :
                List.of(inPlace, atEnd).stream().flatMap(Optional::stream).toList()) {
            for (var result : called.results()) {
                // A request about a record of the release has no equal before the fault.
                var hasWorked = before.results().stream()
                        .anyMatch(earlier -> earlier.operation().equals(result.operation())
                                && earlier.outcome() == CallOutcome.WORKED);
                if (result.outcome() == CallOutcome.WORKED || !hasWorked) {
                    continue;
                }
                // What the client's own requests have used up does not come back with the removal.
                var cameBack = atEnd.filter(end -> worked(end, result)).isPresent();
                var ambiguous = result.outcome() == CallOutcome.REFUSED || result.outcome() == CallOutcome.DIFFERED;
                if (result.outcome().isDefect() || (ambiguous && cameBack)) {
                    broken.add(new FailedCall(result, called.pass()));
                } else if (result.outcome() == CallOutcome.REFUSED) {
                    doubts.add(result.operation() + " worked before the fault, and is now refused: " + result.text()
                            + ". If the earlier requests of " + client + " explain that, list it under 'openapi.skip'");
                } else if (result.outcome() == CallOutcome.UNDECIDED) {
                    doubts.add(client + " ran out of time for " + result.operation()
                            + ". List slow operations under 'openapi.skip'");
                }
            }
        }
    }

    /** A release may be examined several times. The first pass with a defect counts, and otherwise the last. */
    private static Optional<OperationsCalled> pass(History history, ClientOrigin origin, CallPass pass) {
        return history.all(OperationsCalled.class)
                .filter(called -> called.origin().equals(origin) && called.pass() == pass)
                .reduce((earlier, later) -> hasDefect(earlier) ? earlier : later);
    }

    private static boolean hasDefect(OperationsCalled called) {
        return called.results().stream().anyMatch(result -> result.outcome().isDefect());
    }

    private static boolean worked(OperationsCalled called, OperationResult request) {
        return called.results().stream()
                .anyMatch(result -> result.sameRequest(request) && result.outcome() == CallOutcome.WORKED);
    }

    private Finding broken(History history, List<FailedCall> all) {
        var seen = new HashSet<String>();
        var calls = new ArrayList<>(all);
        // The plainest request that shows the failure names it.
        calls.removeIf(call -> !call.result().variant().isEmpty()
                && all.stream()
                        .anyMatch(other -> other.result().variant().isEmpty()
                                && other.result()
                                        .operation()
                                        .equals(call.result().operation())));
        calls.removeIf(call -> !seen.add(call.result().operation()));
        var names = calls.stream().map(call -> call.result().operation()).toList();
        return Finding.of(
                        this,
                        Verdict.BROKEN,
                        Words.first(NAMED, names) + " worked before the " + (history.isUpgrade() ? "upgrade" : "fault")
                                + ", and kept failing")
                .asStandalone()
                .withReason(Reason.ERRORS)
                .with(calls.stream()
                        .limit(NAMED)
                        .map(call -> Remark.essential(call.result().operation()
                                + (" " + call.result().variant()).stripTrailing() + ", "
                                + when(history, call.pass()) + ": "
                                + call.result().text()))
                        .toList());
    }

    private static String when(History history, CallPass pass) {
        if (!history.isUpgrade()) {
            return pass == CallPass.AT_END ? "at the end" : "while the fault was in place";
        }
        return pass == CallPass.AT_END && !history.runsRelease() ? "after the rollback" : "with the release";
    }

    @Override
    public String toString() {
        return "operations keep working";
    }
}
