package aeterna.chaos.model;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What a verdict depends on besides the profile, the topology and the flavours.
 *
 * @param nodeTimers the name of the testbed's node timers, such as {@code tuned}; empty if unknown, as in an existing cluster
 * @param laterDetection how much later Kubernetes' stock timers would mark a silent node as not ready
 * @param laterEviction how much later they would evict its pods, the detection included
 * @param substitutes the parts that are written for this project in place of the originals
 * @param stackFile the file of a custom stack; empty for Aeterna's
 * @param context the kubeconfig context of an existing cluster; empty for a testbed
 * @param probeImage the image of the client pods in an existing cluster; empty for a testbed
 * @param stopConditions whether the run in an existing cluster had {@code --stop-when}; the values may hold credentials and are not kept
 * @param deployed the ids of the components of Aeterna's stack that were deployed; empty if unknown, and for a custom stack
 * @param leftOut the ids of those that were not, because no selected scenario uses them
 * @param experimentsFile the value of {@code --experiments}; empty if there was none
 * @param images the ids of the stack's images by reference; empty if unknown, as in an existing cluster
 * @param host the speed of the testbed's machine; empty for an existing cluster, and in histories that lack it
 * @param adaptations what the testbed supplied because manifests need it, such as a StorageClass
 * @param assumed the names of the supplied classes, labels and capacity that the stack file does not list under {@code productionHas}
 * @param faultRevision {@link #TESTBED_FAULTS} at the time of the run; 1 for an existing cluster, and in histories that lack it
 * @param release what ran as the built-in stack's application
 * @param ratePercent the request rates that the user set, relative to those that the scenario declares
 * @param fittedPercent the share of the request rates to which the harness lowered them in this attempt, to fit the host
 */
public record ExperimentConditions(
        String nodeTimers,
        Duration laterDetection,
        Duration laterEviction,
        List<String> substitutes,
        String stackFile,
        String context,
        String probeImage,
        boolean stopConditions,
        List<String> deployed,
        List<String> leftOut,
        String experimentsFile,
        Map<String, String> images,
        Optional<HostSpeed> host,
        List<String> adaptations,
        List<String> assumed,
        int faultRevision,
        TestedRelease release,
        int ratePercent,
        int fittedPercent) {
    /** The {@link #ratePercent} of a run that does not scale its request rates. */
    public static final int FULL_RATE = 100;

    /** The lowest {@link #fittedPercent}. Below it, a client would need minutes to show that it is within its error budget. */
    public static final int LOWEST_FITTED_RATE = 25;

    /**
     * The revision of the testbed's faults. Increment it when a correction changes what they measure, so that earlier times are not
     * compared with later ones. Since revision 2, a node without power or network is silent. Since revision 3,
     * every power failure drops unsynced writes, and a fault aims at a replica that has traffic.
     */
    public static final int TESTBED_FAULTS = 3;

    /** For histories of formats 1 and 2, which record no conditions. */
    public static final ExperimentConditions UNKNOWN =
            new ExperimentConditions("", Duration.ZERO, Duration.ZERO, List.of(), "", "");

    public ExperimentConditions {
        substitutes = List.copyOf(substitutes);
        deployed = List.copyOf(deployed);
        leftOut = List.copyOf(leftOut);
        images = Collections.unmodifiableMap(new TreeMap<>(images));
        adaptations = List.copyOf(adaptations);
        assumed = List.copyOf(assumed);
    }

    /** The conditions of a run whose other conditions are unknown so far. */
    public ExperimentConditions(
            String nodeTimers,
            Duration laterDetection,
            Duration laterEviction,
            List<String> substitutes,
            String stackFile,
            String context) {
        this(
                nodeTimers,
                laterDetection,
                laterEviction,
                substitutes,
                stackFile,
                context,
                "",
                false,
                List.of(),
                List.of(),
                "",
                Map.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                1,
                TestedRelease.UNKNOWN,
                FULL_RATE,
                FULL_RATE);
    }

    public ExperimentConditions withProbes(String image, boolean hasStopConditions) {
        return with(copy -> {
            copy.probeImage = image;
            copy.stopConditions = hasStopConditions;
        });
    }

    public ExperimentConditions withComponents(List<String> present, List<String> absent) {
        return with(copy -> {
            copy.deployed = present;
            copy.leftOut = absent;
        });
    }

    public ExperimentConditions withExperiments(String file) {
        return with(copy -> copy.experimentsFile = file);
    }

    public ExperimentConditions withImages(Map<String, String> ids) {
        return with(copy -> copy.images = ids);
    }

    public ExperimentConditions withHost(HostSpeed speed) {
        return with(copy -> copy.host = Optional.of(speed));
    }

    public ExperimentConditions withAdaptations(List<String> supplied, List<String> unconfirmed) {
        return with(copy -> {
            copy.adaptations = supplied;
            copy.assumed = unconfirmed;
        });
    }

    public ExperimentConditions withFaultRevision(int revision) {
        return with(copy -> copy.faultRevision = revision);
    }

    public ExperimentConditions withRelease(TestedRelease tested) {
        return with(copy -> copy.release = tested);
    }

    public ExperimentConditions withRate(int percent) {
        return with(copy -> copy.ratePercent = percent);
    }

    public ExperimentConditions withFittedRate(int percent) {
        return with(copy -> copy.fittedPercent = percent);
    }

    private ExperimentConditions with(Consumer<ConditionsCopy> change) {
        var copy = new ConditionsCopy();
        change.accept(copy);
        return new ExperimentConditions(
                nodeTimers,
                laterDetection,
                laterEviction,
                substitutes,
                stackFile,
                context,
                copy.probeImage,
                copy.stopConditions,
                copy.deployed,
                copy.leftOut,
                copy.experimentsFile,
                copy.images,
                copy.host,
                copy.adaptations,
                copy.assumed,
                copy.faultRevision,
                copy.release,
                copy.ratePercent,
                copy.fittedPercent);
    }

    /** The components that a copy may change, so that each copy method names only its changes. */
    private final class ConditionsCopy {
        String probeImage = probeImage();
        boolean stopConditions = stopConditions();
        List<String> deployed = deployed();
        List<String> leftOut = leftOut();
        String experimentsFile = experimentsFile();
        Map<String, String> images = images();
        Optional<HostSpeed> host = host();
        List<String> adaptations = adaptations();
        List<String> assumed = assumed();
        int faultRevision = faultRevision();
        TestedRelease release = release();
        int ratePercent = ratePercent();
        int fittedPercent = fittedPercent();
    }
}
