package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.cause.Spans.Span;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.PodState.PodStep;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One pod, from its creation or the start of the experiment.
 *
 * @param seen its readiness and restarts
 * @param states what it waited for
 * @param fault when the fault was injected
 */
record PodLife(List<Entry.PodSeen> seen, List<Diagnostic.PodStateSeen> states, long fault) {
    /** The exit code of a process that got SIGKILL. */
    static final int KILLED = 137;

    /** {@code namespace/name}. */
    String id() {
        return seen.get(0).pod();
    }

    String namespace() {
        return id().substring(0, id().indexOf('/'));
    }

    String name() {
        return id().substring(id().indexOf('/') + 1);
    }

    String uid() {
        return seen.get(0).uid();
    }

    String owner() {
        return seen.get(0).owner();
    }

    /** Empty if it was never scheduled. */
    String node() {
        return seen.getLast().node();
    }

    String revision() {
        return states.isEmpty() ? "" : states.get(0).revision();
    }

    long created() {
        return seen.get(0).at();
    }

    boolean isNew() {
        return created() >= fault;
    }

    /** When its deletion was requested, or it ended. */
    long stopped() {
        return Math.min(
                Spans.during(seen, Entry.PodSeen::gone).start(),
                in(PodStep.ENDED).start());
    }

    long deleted() {
        return in(PodStep.DELETED).start();
    }

    /** From its creation until it was stopped. */
    Spans alive() {
        return Spans.of(created(), stopped());
    }

    Spans ready() {
        return Spans.during(seen, Entry.PodSeen::ready);
    }

    Spans in(PodStep... steps) {
        return Spans.during(states, one -> List.of(steps).contains(one.state().step()));
    }

    /** Its latest state of that step. */
    Optional<PodState> last(PodStep step) {
        return states.stream()
                .map(Diagnostic.PodStateSeen::state)
                .filter(state -> state.step() == step)
                .reduce((earlier, later) -> later);
    }

    /** When a container was started again after the fault. */
    List<Long> restarts() {
        return IntStream.range(1, seen.size())
                .filter(i -> seen.get(i).restarts() > seen.get(i - 1).restarts()
                        && seen.get(i).at() >= fault)
                .mapToObj(i -> seen.get(i).at())
                .toList();
    }

    /** When a container had exited after the fault, in a pod that was not stopped. */
    List<Long> exits() {
        var waiting = in(PodStep.EXITED).since(fault);
        return Stream.concat(
                        waiting.all().stream().map(Span::from),
                        restarts().stream().filter(at -> !waiting.touches(at - Spans.SECOND, at)))
                .sorted()
                .toList();
    }

    /** The latest end of a container that was known shortly after that moment. */
    Optional<PodState.Exit> exitAt(long moment) {
        return states.stream()
                .filter(one -> one.at() <= moment + Spans.SECOND / 10)
                .flatMap(one -> one.state().exit().stream())
                .reduce((earlier, later) -> later);
    }

    /** Whether the {@link #exitAt exit} at that moment was by SIGKILL. */
    boolean wasKilledAt(long moment) {
        return exitAt(moment).filter(exit -> exit.code() == KILLED).isPresent();
    }

    /** From that moment until the pod was Ready again, or stopped. */
    Spans untilReady(long from) {
        return Spans.of(
                from,
                Math.min(stopped(), ready().since(from + Spans.SECOND / 10).start()));
    }
}
