package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.CombinedWitness;
import aeterna.chaos.fault.parts.PreparedActs;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * Combines faults, either at once or in sequence. The runner removes them together, in reverse order. At least one must be a {@link
 * HeldFault}.
 */
@API(status = STABLE)
public final class Together implements HeldFault {
    private final List<Fault> faults;
    private final Duration between;

    private Together(List<Fault> faults, Duration between) {
        if (faults.size() < 2 || faults.stream().noneMatch(HeldFault.class::isInstance)) {
            throw new IllegalArgumentException(
                    "a combination needs at least two faults, and one of them must be a HeldFault");
        }
        this.faults = List.copyOf(faults);
        this.between = between;
    }

    /** Injects the faults without a pause between them. */
    public static Together of(Fault... faults) {
        return new Together(List.of(faults), Duration.ZERO);
    }

    /**
     * Injects the faults one after another.
     *
     * @param between the pause between two injections; must be positive
     */
    public static Together inSequence(Duration between, Fault... faults) {
        return new Together(List.of(faults), between);
    }

    @Override
    @API(status = INTERNAL)
    public Set<Capability> requires() {
        return faults.stream().flatMap(fault -> fault.requires().stream()).collect(Collectors.toSet());
    }

    @Override
    @API(status = INTERNAL)
    public Duration injectionTime(Testbed testbed) {
        return faults.stream().map(fault -> fault.injectionTime(testbed)).reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    @API(status = INTERNAL)
    public double hostCpus() {
        return faults.stream().mapToDouble(Fault::hostCpus).sum();
    }

    @Override
    @API(status = INTERNAL)
    public Optional<Floor> nodeDetection(Testbed testbed) {
        return faults.stream()
                .flatMap(fault -> fault.nodeDetection(testbed).stream())
                .findFirst();
    }

    /** The highest floor. Unknown if any part has none, because that part may remove another's target. */
    @Override
    @API(status = INTERNAL)
    public Optional<Floor> floor() {
        var floors = faults.stream().flatMap(fault -> fault.floor().stream()).toList();
        return floors.size() < faults.size()
                ? Optional.empty()
                : floors.stream().max(Comparator.comparing(Floor::total));
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var parts = faults.stream()
                .map(fault ->
                        new CombinedWitness.CombinedPart(fault.prepare(testbed, random), fault instanceof HeldFault))
                .toList();
        var witness = new CombinedWitness(parts);
        return new PreparedActs(
                witness.planned(),
                witness,
                (time, again) -> {
                    for (int i = 0; i < parts.size(); i++) {
                        if (i > 0) {
                            time.pause(between);
                            if (!between.isZero()) {
                                again.accept(parts.get(i).aimed().planned());
                            }
                        }
                        parts.get(i).aimed().inject(time, again);
                    }
                },
                () -> {
                    for (var part : parts) {
                        part.aimed().reapply();
                    }
                });
    }

    @Override
    public String toString() {
        return faults.stream()
                .map(Fault::toString)
                .collect(Collectors.joining(
                        between.isZero() ? ", and at the same time " : ", and " + Words.of(between) + " later "));
    }
}
