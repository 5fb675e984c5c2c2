package aeterna.chaos.model;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configuration that an experiment ran with.
 *
 * @param run the run's name, such as {@code 2026-11-24T16-20-00}
 * @param scenario {@code Class.method}
 * @param trial {@link Trial#ONLY} in histories that lack it
 * @param seed the seed of all random choices
 * @param provider the testbed's provider
 * @param topology a file of {@code kind-config/}; empty in histories that lack it
 * @param flavours each component's image flavour, {@code real} or {@code offline}
 * @param sources the HA requirements of Aeterna that it tests, one line each
 * @param ownersEnd the command that stops the run in an existing cluster and removes its objects; empty on testbeds
 * @param options the options that selected the testbed and the stack, each as {@code --option=value}; empty in histories that lack them
 * @param buildCommand the Maven or Gradle command that runs a scenario of another project; otherwise empty
 */
public record Setting(
        String run,
        String scenario,
        Trial trial,
        long seed,
        String provider,
        String topology,
        String profile,
        SortedMap<String, String> flavours,
        Expectation expected,
        List<String> sources,
        String ownersEnd,
        ExperimentConditions conditions,
        List<String> options,
        String buildCommand) {
    public Setting {
        options = List.copyOf(options);
        sources = List.copyOf(sources);
        flavours = Collections.unmodifiableSortedMap(new TreeMap<>(flavours));
    }

    public Setting(
            String run,
            String scenario,
            Trial trial,
            long seed,
            String provider,
            String topology,
            String profile,
            SortedMap<String, String> flavours,
            Expectation expected,
            List<String> sources) {
        this(
                run,
                scenario,
                trial,
                seed,
                provider,
                topology,
                profile,
                flavours,
                expected,
                sources,
                "",
                ExperimentConditions.UNKNOWN,
                List.of(),
                "");
    }

    /** A copy with another run name. */
    public Setting in(String otherRun) {
        return copy(otherRun, trial, seed, conditions);
    }

    /** A copy for another trial. */
    public Setting with(Trial other, long otherSeed) {
        return copy(run, other, otherSeed, conditions);
    }

    /** A copy for an attempt whose request rates were lowered to that percentage. */
    public Setting fitted(int percent) {
        return copy(run, trial, seed, conditions.withFittedRate(percent));
    }

    private Setting copy(String run, Trial trial, long seed, ExperimentConditions conditions) {
        return new Setting(
                run,
                scenario,
                trial,
                seed,
                provider,
                topology,
                profile,
                flavours,
                expected,
                sources,
                ownersEnd,
                conditions,
                options,
                buildCommand);
    }
}
