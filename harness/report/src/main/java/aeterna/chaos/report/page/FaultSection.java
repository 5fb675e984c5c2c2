package aeterna.chaos.report.page;

import aeterna.chaos.format.Html;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The fault of an experiment: its targets, injection time, witness and floor. */
record FaultSection(Html page) {
    void write(History history) {
        var began = history.began();
        page.raw("<dl class=\"story\">\n").entry("Fault", began.fault() + " (" + began.hold() + ")");
        page.entry(
                "Targets",
                history.injection().map(act -> words(act.planned().hit())).orElse("none: the injection did not start"));
        if (history.scheduled()) {
            history.all(StepEvent.StepBegan.class)
                    .forEach(step -> page.entry("Step " + step.step(), step(history, step)));
            history.all(StepEvent.StepSkipped.class).forEach(skipped -> page.entry("Skipped", skipped.because()));
            history.first(StepEvent.StepMissed.class).ifPresent(missed -> page.entry("Ended early", missed.because()));
        } else {
            page.entry("Injection", act(history));
            page.entry("Witness", witness(history));
        }
        page.entry("Floor (minimum recovery time)", floor(history)).raw("</dl>\n");
    }

    /** What a step hit, when, and the evidence that it took effect. */
    private static String step(History history, StepEvent.StepBegan step) {
        var zero = history.injectedAt().orElseThrow();
        var removed = history.removed(step);
        return step.fault() + ": " + words(step.planned().hit()) + ". Injected at "
                + Words.of(Duration.ofNanos(step.at() - zero))
                + (removed.isPresent() ? ", removed at " + Words.of(Duration.ofNanos(removed.getAsLong() - zero)) : "")
                + ". Witness: "
                + history.all(StepEvent.StepSighted.class)
                        .filter(look -> look.step() == step.step()
                                && look.at() >= step.at()
                                && look.sighting().ofTargets() == Observation.Extent.LANDED)
                        .findFirst()
                        .map(look -> look.sighting().what())
                        .orElse("not verified");
    }

    /** The duration of the injection and of the rollback. A slow injection is not an instantaneous failure. */
    private static String act(History history) {
        var done = history.first(Entry.InjectionDone.class);
        if (done.isEmpty()) {
            return "did not complete";
        }
        var took = "took "
                + Words.of(
                        Duration.ofNanos(done.get().at() - history.injectedAt().orElseThrow()));
        var healed = history.healedAt();
        var healing = history.began(Phase.HEAL);
        return healed.isEmpty() || healing.isEmpty()
                ? took
                : took + "; the rollback took " + Words.of(Duration.ofNanos(healed.getAsLong() - healing.getAsLong()));
    }

    static String words(BlastRadius blastRadius) {
        var parts = new ArrayList<String>();
        add(parts, "pod", blastRadius.pods());
        add(parts, "node", blastRadius.nodes());
        add(parts, "zone", blastRadius.zones());
        return parts.isEmpty() ? "none" : String.join("; ", parts);
    }

    private static void add(List<String> parts, String what, Collection<String> names) {
        if (!names.isEmpty()) {
            parts.add(what + (names.size() > 1 ? "s " : " ") + String.join(", ", names));
        }
    }

    private static String witness(History history) {
        var from = history.injectedAt().orElse(Long.MAX_VALUE);
        var sightings = history.all(Entry.Sighted.class).toList();
        return sightings.stream()
                .filter(sighted -> sighted.at() >= from && sighted.sighting().seen() == Observation.Extent.LANDED)
                .findFirst()
                .map(landed -> landed.sighting() + ", observed " + Words.of(Duration.ofNanos(landed.at() - from))
                        + " after injection")
                .or(() -> sightings.stream()
                        .reduce((earlier, later) -> later)
                        .map(last -> last.sighting().toString()))
                .orElse("not checked");
    }

    private static String floor(History history) {
        return history.first(Entry.FloorComputed.class)
                .map(computed -> words(computed.floor())
                        + outOfReach(history, computed.outOfReach())
                        + (computed.avoidable() && !computed.floor().parts().isEmpty()
                                ? ". This does not apply to clients that avoid the failed node by themselves"
                                : ""))
                .orElse("unknown");
    }

    private static String words(Floor floor) {
        return floor.parts().isEmpty() ? "no configured timer delays the recovery" : floor.explained();
    }

    private static String outOfReach(History history, List<String> promises) {
        return promises.isEmpty()
                ? ""
                : ". These promises cannot be met with the configured timers: "
                        + promises.stream().map(history::promiseLabel).collect(Collectors.joining(", "));
    }
}
