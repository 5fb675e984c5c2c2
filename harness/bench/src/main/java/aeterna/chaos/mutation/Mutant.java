package aeterna.chaos.mutation;

import aeterna.chaos.model.Expectation;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A planted defect or a sound control, and the ruling that it must get.
 *
 * @param right HELD for a control
 */
public record Mutant(String name, Ruling right, Function<SimulatedRuns, Ruling> judged) {
    static Mutant defect(String name, Ruling right, Consumer<Simulation> script) {
        return new Mutant(name, right, runs -> Ruling.of(runs.trial(script, Expectation.held())));
    }

    static Mutant control(String name, Consumer<Simulation> script) {
        return defect(name, Ruling.HELD, script);
    }

    /** Its ruling under every naming scheme, or the first wrong one. */
    public Ruling underEveryNaming(SimulatedRuns runs) {
        var rulings =
                Stream.of(ClientNaming.values()).map(runs::with).map(judged).toList();
        return rulings.stream()
                .filter(ruling -> !ruling.equals(right))
                .findFirst()
                .orElse(rulings.get(0));
    }

    /** Every planted defect and control. */
    public static List<Mutant> all() {
        return Stream.of(
                        AvailabilityMutants.all(),
                        SafetyMutants.all(),
                        ReadMutants.all(),
                        ConsistencyMutants.all(),
                        QueueMutants.all(),
                        TransactionMutants.all(),
                        EvidenceMutants.all(),
                        HostShortageMutants.all(),
                        GateMutants.all(),
                        ContainerMutants.all(),
                        CustomMutants.all(),
                        SoundControls.all())
                .flatMap(List::stream)
                .toList();
    }
}
