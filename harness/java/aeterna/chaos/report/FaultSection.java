package aeterna.chaos.report;

import aeterna.chaos.html.Html;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.PromiseLabels;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The fault of an experiment: its targets, injection time, witness and floor. */
final class FaultSection {
    private final Html page;

    FaultSection(Html page) {
        this.page = page;
    }

    void write(History history) {
        var began = history.began();
        page.raw("<dl class=\"story\">\n").entry("Fault", began.fault() + " (" + began.hold() + ")");
        page.entry(
                "Targets",
                history.first(Entry.Injecting.class)
                        .map(act -> words(act.planned().hit()))
                        .orElse("none: the injection did not start"));
        page.entry("Injection", act(history));
        page.entry("Witness", witness(history));
        page.entry("Floor (minimum recovery time)", floor(history)).raw("</dl>\n");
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

    private static String words(BlastRadius blastRadius) {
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
                .map(landed -> landed.sighting() + ", observed " + after(landed.at() - from) + " injection")
                .or(() -> sightings.stream()
                        .reduce((earlier, later) -> later)
                        .map(last -> last.sighting().toString()))
                .orElse("not checked");
    }

    private static String after(long nanos) {
        return Words.of(Duration.ofNanos(nanos)) + " after";
    }

    private static String floor(History history) {
        return history.first(Entry.FloorComputed.class)
                .map(computed -> words(computed.floor()) + outOfReach(computed.outOfReach()))
                .orElse("unknown");
    }

    private static String words(Floor floor) {
        return floor.parts().isEmpty() ? "no configured timer delays the recovery" : floor.explained();
    }

    private static String outOfReach(List<String> promises) {
        return promises.isEmpty()
                ? ""
                : ". These promises cannot be met with the configured timers: "
                        + String.join(
                                ", ", promises.stream().map(PromiseLabels::of).toList());
    }
}
