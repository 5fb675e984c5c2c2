package aeterna.chaos.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the user's images beside a testbed's nodes: they reach the cluster's Services, and no fault hits them. Thread-safe. */
public interface UserContainers {
    /** The directory in which a container finds the files of its request. */
    String FILES = "/chaos";

    /** The program that starts a new container each time. */
    UserProgram program(ContainerRequest request);

    /** The harness's own {@code netops relay}, which connects to pod addresses from the same place. */
    UserProgram relay();

    /** The containers that exist, running or not, each as its id and image. Between experiments, a killed run has left them. */
    List<String> existing();

    /** Removes the containers that a killed run left, and returns them as {@link #existing} does. */
    List<String> removeAll();

    /**
     * What to run.
     *
     * @param command replaces the image's entrypoint
     * @param files copied into {@link #FILES} under their own names
     * @param interactive whether its standard input stays open
     * @param namespace the namespace in which it looks up short Service names
     * @param nameServer the address of the cluster's DNS Service; empty if there is none
     */
    record ContainerRequest(
            String image,
            List<String> command,
            Map<String, String> environment,
            List<Path> files,
            boolean interactive,
            String namespace,
            Optional<String> nameServer) {}
}
