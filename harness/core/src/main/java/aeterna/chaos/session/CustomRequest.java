package aeterna.chaos.session;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.plan.StackConditions;
import aeterna.chaos.run.StopConditions;
import aeterna.chaos.stackfile.StackFile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A custom stack.
 *
 * @param faults the faults to inject, by their {@linkplain FaultCatalog#storedName stored names}; empty for the default faults
 * @param existingCluster the existing cluster in which it runs; empty for a testbed
 */
public record CustomRequest(StackFile file, List<String> faults, Optional<ClusterRequest> existingCluster) {
    public CustomRequest {
        faults = faults.stream().map(FaultCatalog::storedName).toList();
    }

    /** A custom stack on a testbed. */
    public CustomRequest(StackFile file, List<String> faults) {
        this(file, faults, Optional.empty());
    }

    /**
     * An existing cluster.
     *
     * @param context the cluster's context in the user's kubeconfig
     * @param probeImage the image of the client pods; empty for a dry run
     * @param stopUnless checks of the cluster's monitoring; the run stops when one fails
     */
    public record ClusterRequest(String context, String probeImage, List<SteadyCheck> stopUnless) {
        public ClusterRequest {
            stopUnless = List.copyOf(stopUnless);
        }

        /** A cluster without stop conditions. */
        public ClusterRequest(String context, String probeImage) {
            this(context, probeImage, List.of());
        }

        /** Its node timers are unknown. */
        ExperimentConditions conditions(StackConditions stack) {
            return new ExperimentConditions("", Duration.ZERO, Duration.ZERO, List.of(), stack.file(), context)
                    .withProbes(probeImage, !stopUnless.isEmpty());
        }

        /** The run stops if the owner withdraws consent, or a monitoring check fails. */
        StopConditions stopConditions(Testbed testbed) {
            return new StopConditions(Stream.concat(
                            Stream.of(SteadyCheck.named("the owner's consent", () -> stillAllowed(testbed))),
                            stopUnless.stream())
                    .toList());
        }

        /** Only an explicit refusal withdraws consent. An unreachable API server does not. */
        private static SteadyCheck.Look stillAllowed(Testbed testbed) {
            try {
                testbed.verifyIdentity();
                return new SteadyCheck.Look(true, "");
            } catch (Problem refused) {
                return new SteadyCheck.Look(false, refused.getMessage());
            }
        }
    }

    /**
     * The same stack in an existing cluster.
     *
     * @throws Problem if the stack file has a {@code deploy} key, or containers or promises that only a testbed can run
     */
    public CustomRequest in(ClusterRequest cluster) {
        file.source().ifPresent(source -> {
            throw source.place()
                    .problem(
                            "the harness does not deploy to an existing cluster",
                            "Remove 'deploy'. With --context the stack must already be running.");
        });
        file.userWork().requireExistingClusterSupport();
        file.objectives().consistency().requireExistingClusterSupport();
        return new CustomRequest(file, faults, Optional.of(cluster));
    }
}
