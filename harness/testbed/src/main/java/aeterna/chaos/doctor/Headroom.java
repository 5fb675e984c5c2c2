package aeterna.chaos.doctor;

import aeterna.chaos.doctor.EngineProbe.EngineResources;
import aeterna.chaos.model.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks that the Docker host has the resources for a testbed.
 *
 * @param obtainNetops builds the image that measures; empty for a dry run, which checks only the engine's totals
 */
public record Headroom(EngineProbe engine, Optional<Runnable> obtainNetops) {
    static final int LEAST_CPUS = 2;

    /**
     * Refuses an engine that is too small for the nodes alone, or has too few CPUs for a stack. One whose totals are too small is refused
     * before anything is built.
     *
     * @param stack whether the stack will be deployed
     */
    public void require(int nodes, boolean stack) {
        engine.totals().ifPresent(resources -> requireMinimum(resources, nodes, stack));
        measured().ifPresent(resources -> requireMinimum(resources, nodes, stack));
    }

    /** A warning for each resource that is below the estimate. */
    public List<String> warnings(Footprint footprint) {
        return measured().or(engine::totals).stream()
                .flatMap(resources -> shortages(resources, footprint).stream())
                .map(shortage -> "the testbed may not have enough " + shortage + " by estimate. " + remedy(footprint))
                .toList();
    }

    private Optional<EngineResources> measured() {
        return obtainNetops.flatMap(obtain -> {
            obtain.run();
            return engine.resources();
        });
    }

    private static void requireMinimum(EngineResources resources, int nodes, boolean stack) {
        var least = new Footprint(nodes, Footprint.NodeKind.OURS, List.of());
        var shortages = shortages(resources, least);
        if (!shortages.isEmpty()) {
            throw new Problem(
                    nodes + " nodes do not have enough " + shortages.get(0), remedy(least) + " Nothing was started.");
        }
        if (stack && resources.cpus() < LEAST_CPUS) {
            throw new Problem(
                    "not enough CPUs for " + nodes + " nodes with the stack: Docker has " + resources.cpus() + ", and "
                            + LEAST_CPUS + " are needed",
                    "Use a larger machine. " + EngineProbe.ENLARGE);
        }
    }

    private static List<String> shortages(EngineResources resources, Footprint footprint) {
        var shortages = new ArrayList<String>();
        double memory = footprint.memory();
        if (resources.memory() < memory) {
            shortages.add(String.format(
                    Locale.ROOT, "memory: Docker has %s, and %.1f GiB are needed", resources.memoryText(), memory));
        }
        double disk = footprint.disk();
        double free = resources.disk().orElse(disk);
        if (free < disk) {
            shortages.add(
                    String.format(Locale.ROOT, "disk: Docker has %.1f GiB free, and %.1f GiB are needed", free, disk));
        }
        return shortages;
    }

    private static String remedy(Footprint footprint) {
        return "Free some, or use a smaller topology (--topology two-zones)"
                + (footprint.kind() == Footprint.NodeKind.UPSTREAM
                        ? " or the smaller substitute images (--image-source offline)"
                        : "")
                + ". " + EngineProbe.ENLARGE;
    }
}
