package aeterna.chaos.session.parts;

import aeterna.chaos.cluster.EffectiveNodeTimers;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.floor.StockTimerDelay;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.results.Substitutes;
import aeterna.chaos.plan.StackConditions;
import aeterna.chaos.stack.adapt.Adaptations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Collects the conditions that a run's verdicts depend on. */
public final class RunConditions {
    private RunConditions() {}

    /** The conditions on a testbed, with the node timers and adaptations that its cluster records. */
    public static ExperimentConditions onTestbed(
            Testbed testbed, StackConditions stack, List<String> productionHas, List<String> ofStack) {
        var substitutes = new ArrayList<String>();
        if (testbed.substituteNodes()) {
            substitutes.add(Substitutes.NODE_IMAGE);
        }
        substitutes.addAll(stack.substitutes());
        var timers = new EffectiveNodeTimers(testbed.cluster()).read();
        var stock = StockTimerDelay.over(timers);
        var supplied = Adaptations.of(testbed.cluster());
        return new ExperimentConditions(
                        timers.name(), stock.detection(), stock.eviction(), substitutes, stack.file(), "")
                .withComponents(stack.deployed(), stack.leftOut())
                .withAdaptations(
                        Stream.concat(supplied.statements().stream(), ofStack.stream())
                                .toList(),
                        supplied.assumptions()
                                .filter(name -> !productionHas.contains(name))
                                .toList())
                .withFaultRevision(ExperimentConditions.TESTBED_FAULTS);
    }
}
