package aeterna.chaos.wiring;

import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.Cache;
import aeterna.chaos.aeterna.Qdrant;
import aeterna.chaos.cluster.NodeTimersInForce;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.floor.StockTimerDelay;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Substitutes;
import aeterna.chaos.stack.RealFlavours;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the conditions that a run's verdicts depend on. */
final class RunConditions {
    /** What is written for this project and runs in a component unless upstream's software does. */
    private static final List<Map.Entry<String, String>> SUBSTITUTES = List.of(
            Map.entry(Api.ID, "Aeterna API"),
            Map.entry(Cache.ID, "Dragonfly operator (over Redis)"),
            Map.entry(Qdrant.ID, "Qdrant server"));

    private RunConditions() {}

    /**
     * Those of a stack on that testbed, with the node timers that the cluster records.
     *
     * @param components the ids of the deployed components that have images
     * @param images the names of the stack's images
     */
    static ExperimentConditions of(Testbed testbed, StackRequest request, Set<String> components, Set<String> images) {
        var file = request.own().map(own -> own.file().clients().get(0).place().file());
        var there = request.own().flatMap(OwnRequest::there);
        if (there.isPresent()) {
            var cluster = there.get();
            return new ExperimentConditions(
                    "",
                    Duration.ZERO,
                    Duration.ZERO,
                    List.of(),
                    file.orElseThrow(),
                    cluster.context(),
                    cluster.probeImage(),
                    !cluster.stopUnless().isEmpty());
        }
        var substitutes = new ArrayList<String>();
        if (testbed.substituteNodes()) {
            substitutes.add(Substitutes.NODE_IMAGE);
        }
        SUBSTITUTES.stream()
                .filter(part -> file.isEmpty() && components.contains(part.getKey()))
                .filter(part -> !images.contains(RealFlavours.PREFIX + part.getKey()))
                .forEach(part -> substitutes.add(part.getValue()));
        var timers = new NodeTimersInForce(testbed.cluster()).read();
        var stock = StockTimerDelay.over(timers);
        return new ExperimentConditions(
                timers.name(), stock.detection(), stock.eviction(), substitutes, file.orElse(""), "");
    }
}
