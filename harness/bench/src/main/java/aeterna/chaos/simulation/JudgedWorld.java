package aeterna.chaos.simulation;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.mutation.Ruling;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.simulation.truth.GroundTruth;
import aeterna.chaos.simulation.truth.World;
import aeterna.chaos.simulation.truth.WorldShrinker;
import aeterna.chaos.simulation.truth.WorseWorlds;
import aeterna.chaos.verdict.trial.Repetition;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A world with its right verdict and the judge's.
 *
 * @param reasons the judge's explanation of each attempt
 */
public record JudgedWorld(World world, GroundTruth truth, Ruling ruling, List<String> reasons) {

    private static final List<String> DATA_PROMISES =
            List.of("noDataLoss", "lossWindow", "noDuplicateWrites", "noRefusedWriteStored", "noWrongRead");

    public JudgedWorld {
        reasons = List.copyOf(reasons);
    }

    /** Runs one trial, and repeats it if {@code chaos run} would. It leaves no file. */
    public static JudgedWorld of(World world) {
        var worlds = Stream.iterate(world, World::repeated).iterator();
        var attempts =
                SimulatedRuns.attempts(Repetition.of(1, true), trial -> new WorldExperiment(worlds.next()).run(trial));
        return new JudgedWorld(
                world,
                GroundTruth.of(world),
                Ruling.of(attempts),
                attempts.stream().flatMap(JudgedWorld::explain).toList());
    }

    private static Stream<String> explain(History attempt) {
        return Stream.concat(
                Stream.of(
                        "Attempt " + attempt.began().setting().trial().attempt() + ": " + Ruling.of(List.of(attempt))),
                attempt.all(Finding.class)
                        .map(finding -> "  " + finding.id() + " " + finding.verdict() + ": " + finding.because()));
    }

    public Verdict verdict() {
        return ruling.verdict();
    }

    /** Whether the verdict contradicts the ground truth. */
    public boolean wrong() {
        return switch (truth.worldClass()) {
            case BROKEN, UNPROVEN -> verdict() == Verdict.HELD;
            case STARVED -> verdict() != Verdict.VOID;
            case SOUND -> verdict() != Verdict.HELD;
            case BORDERLINE -> false;
        };
    }

    /** If it is BROKEN, the same world with a worse defect of the kind that was reported. The seed chooses among them. */
    public Optional<JudgedWorld> worsened() {
        if (verdict() != Verdict.BROKEN) {
            return Optional.empty();
        }
        var all = new WorseWorlds(world);
        var worse = DATA_PROMISES.stream().anyMatch(ruling.cause()::contains) ? all.inData() : all.inAvailability();
        return worse.isEmpty()
                ? Optional.empty()
                : Optional.of(of(worse.get(new SplittableRandom(world.seed()).nextInt(worse.size()))));
    }

    /** The truth and the verdict, with their causes. Worlds with the same summary probably show the same defect. */
    public String summary() {
        return truth + ", judged " + ruling.mainCause();
    }

    /** A simpler world with the same summary. */
    public JudgedWorld shrunk() {
        return of(WorldShrinker.shrink(
                world,
                simpler -> GroundTruth.of(simpler).equals(truth)
                        && of(simpler).summary().equals(summary())));
    }

    /** A method for {@code GeneratedWorldsTest}, for a worse world that was HELD. */
    public String asTestOf(JudgedWorld worse) {
        return comments() + worse.comments() + "@Test\nvoid world" + Long.toUnsignedString(world.seed())
                + "() {\n    assertWorseIsNotHeld(" + world + ",\n    " + worse.world + ");\n}";
    }

    private String comments() {
        return reasons.stream().map(reason -> "// " + reason + "\n").collect(Collectors.joining());
    }

    /** A method for {@code GeneratedWorldsTest}. */
    public String asTest() {
        return comments() + "@Test\nvoid world" + Long.toUnsignedString(world.seed()) + "() {\n    assertRightVerdict("
                + world + ");\n}";
    }
}
