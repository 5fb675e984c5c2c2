package aeterna.chaos.cluster.docker;

import aeterna.chaos.cluster.Usage;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.EngineAddress;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ContainerPort;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.Network;
import com.github.dockerjava.api.model.Statistics;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.testcontainers.DockerClientFactory;

/** The Docker operations that a testbed needs. Every failure is thrown as a {@link Problem}. Thread-safe. */
public final class DockerEngine {
    /** The timeout for logs and statistics, which normally arrive within milliseconds. */
    private static final Duration ANSWER = Duration.ofSeconds(20);

    private EngineAddress address;

    private DockerEngine() {}

    /** The engine that the {@code docker} command uses, connected at first use. */
    public static DockerEngine ofProcess() {
        return new DockerEngine();
    }

    public synchronized EngineAddress address() {
        if (address == null) {
            address = EngineAddress.ofProcess();
        }
        return address;
    }

    public DockerClient client() {
        // Resolve the address first: Testcontainers prints a stack trace for an invalid one.
        var wanted = address();
        ContainerSettings.apply();
        try {
            var factory = DockerClientFactory.instance();
            var found = factory.client();
            requireSame(wanted, factory.getTransportConfig().getDockerHost());
            return found;
        } catch (IllegalStateException noEngine) {
            throw unreachable(wanted, noEngine);
        }
    }

    /** Testcontainers falls back to another daemon if the configured one is down, which would endanger that daemon's testbeds. */
    static void requireSame(EngineAddress wanted, URI found) {
        if (!socket(wanted.uri()).equals(socket(found))) {
            throw unreachable(wanted, null);
        }
    }

    /** One socket may have several names: Docker Desktop and Podman link theirs to the usual place. */
    private static String socket(URI uri) {
        try {
            return "unix".equals(uri.getScheme())
                    ? Path.of(uri.getPath()).toRealPath().toString()
                    : uri.getHost() + ":" + uri.getPort();
        } catch (IOException missing) {
            return uri.toString();
        }
    }

    private static Problem unreachable(EngineAddress wanted, Exception cause) {
        return new Problem(
                "cannot connect to Docker at " + wanted,
                "Start Docker (`./chaos doctor --install` does this as root on Debian), or set DOCKER_HOST. If Docker is "
                        + "running, remove tc.host and docker.host from ~/.testcontainers.properties.",
                cause);
    }

    /** Containers of a testbed in any state. */
    public List<Container> containers(String testbed) {
        var own = labelled(Labels.TESTBED, testbed);
        if (own.stream().anyMatch(container -> container.getLabels().containsKey(Labels.NODE))) {
            return own;
        }
        var named = labelled(KindNodes.CLUSTER, testbed);
        return named.isEmpty()
                ? own
                : Stream.concat(own.stream(), KindNodes.ours(testbed, named, networks(testbed)).stream())
                        .toList();
    }

    /** Containers in any state that carry a label with that value. */
    public List<Container> labelled(String label, String value) {
        return ask(
                "list the containers of " + value,
                () -> client().listContainersCmd()
                        .withShowAll(true)
                        .withLabelFilter(Map.of(label, value))
                        .exec());
    }

    /** The ports that running containers of any kind have on this machine. */
    public Set<Integer> publishedPorts() {
        return ask(
                "list the published ports",
                () -> client().listContainersCmd().exec().stream()
                        // Some runtimes return null instead of an empty list.
                        .flatMap(container -> Stream.ofNullable(container.getPorts()))
                        .flatMap(Stream::of)
                        .map(ContainerPort::getPublicPort)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet()));
    }

    /** Whether a container runs one of these images. Podman prefixes image names with a registry. */
    public static boolean madeOf(Collection<String> images, Container container) {
        return images.stream().anyMatch(image -> ("/" + container.getImage()).endsWith("/" + image));
    }

    /** A container by its exact name, with or without our labels. */
    public Optional<Container> named(String name) {
        return ask(
                "find the container " + name,
                () ->
                        client()
                                .listContainersCmd()
                                .withShowAll(true)
                                .withNameFilter(List.of("^/?" + name + "$"))
                                .exec()
                                .stream()
                                .findFirst());
    }

    public List<Network> networks(String testbed) {
        return ask(
                "list the networks of " + testbed,
                () -> client().listNetworksCmd()
                        .withFilter("label", List.of(Labels.TESTBED + "=" + testbed))
                        .exec());
    }

    public InspectContainerResponse inspect(String id) {
        return ask(
                "inspect container " + id,
                () -> client().inspectContainerCmd(id).exec());
    }

    /** Podman has Docker's API, but assigns addresses differently. */
    public boolean isPodman() {
        return ask(
                "report its components",
                () -> Stream.ofNullable(client().versionCmd().exec().getComponents())
                        .flatMap(List::stream)
                        .anyMatch(component -> component.getName().startsWith("Podman")));
    }

    /** The Docker host's cgroup version. */
    public String cgroupVersion() {
        return ask(
                "report its system information",
                () -> String.valueOf(client().infoCmd().exec().getCGroupVersion()));
    }

    public String imageId(String image) {
        return ask(
                "find the image " + image,
                () -> client().inspectImageCmd(image).exec().getId());
    }

    /** The Docker host's architecture, as named in image manifests. */
    public String architecture() {
        return ask("report its architecture", () -> client().versionCmd().exec().getArch());
    }

    /** Removes a container with its anonymous volumes; one that is gone already is fine. */
    public void remove(String id) {
        ask("remove container " + id, () -> {
            try {
                return client().removeContainerCmd(id)
                        .withForce(true)
                        .withRemoveVolumes(true)
                        .exec();
            } catch (NotFoundException goneAlready) {
                return null;
            } catch (ConflictException conflict) {
                // Docker is removing a container that has exited with auto-remove.
                if (!String.valueOf(conflict.getMessage()).contains("already in progress")) {
                    throw conflict;
                }
                return null;
            }
        });
    }

    /** Assigns a permanent address to a stopped container. */
    public void assignAddress(String id, String network, String address) {
        ask("assign container " + id + " the address " + address, () -> {
            client().disconnectFromNetworkCmd()
                    .withNetworkId(network)
                    .withContainerId(id)
                    .withForce(true)
                    .exec();
            return client().connectToNetworkCmd()
                    .withNetworkId(network)
                    .withContainerId(id)
                    .withContainerNetwork(
                            new ContainerNetwork().withIpamConfig(new ContainerNetwork.Ipam().withIpv4Address(address)))
                    .exec();
        });
    }

    /** The text of a small file in a container, running or not; empty when there is no such file. */
    public Optional<String> file(String id, String path) {
        return ask("read " + path + " from container " + id, () -> {
            try (var tar = new TarArchiveInputStream(
                    client().copyArchiveFromContainerCmd(id, path).exec())) {
                tar.getNextEntry();
                return Optional.of(new String(tar.readAllBytes(), StandardCharsets.UTF_8));
            } catch (NotFoundException missing) {
                return Optional.empty();
            } catch (IOException torn) {
                throw new Problem(
                        path + " could not be read from container " + id + ": " + torn.getMessage(),
                        "Run the command again.",
                        torn);
            }
        });
    }

    /** Creates a small file in a container. */
    public void write(String id, String path, String text) {
        var slash = path.lastIndexOf('/');
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        var tar = new ByteArrayOutputStream();
        try (var archive = new TarArchiveOutputStream(tar)) {
            var entry = new TarArchiveEntry(path.substring(slash + 1));
            entry.setSize(bytes.length);
            archive.putArchiveEntry(entry);
            archive.write(bytes);
            archive.closeArchiveEntry();
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to an in-memory buffer failed", impossible);
        }
        extract("write " + path + " into container " + id, id, path.substring(0, slash), tar.toByteArray());
    }

    /** Unpacks a tar archive into a directory of a container. {@code what} names the operation in errors. */
    public void extract(String what, String id, String directory, byte[] tar) {
        ask(
                what,
                () -> client().copyArchiveToContainerCmd(id)
                        .withRemotePath(directory)
                        .withTarInputStream(new ByteArrayInputStream(tar))
                        .exec());
    }

    /** The last lines that a container printed. */
    public String logTail(String id, int lines) {
        var text = new StringBuilder();
        ask("read the log of container " + id, () -> {
            var log = client().logContainerCmd(id)
                    .withStdOut(true)
                    .withStdErr(true)
                    .withTail(lines)
                    .exec(new ResultCallback.Adapter<Frame>() {
                        @Override
                        public void onNext(Frame frame) {
                            synchronized (text) {
                                text.append(new String(frame.getPayload(), StandardCharsets.UTF_8));
                            }
                        }
                    });
            return log.awaitCompletion(ANSWER.toSeconds(), TimeUnit.SECONDS);
        });
        synchronized (text) {
            return text.toString();
        }
    }

    /** The usage of a running container and its child cgroups, so a node includes its pods. */
    public Usage usage(String id) {
        return ask("read the statistics of container " + id, () -> {
            var first = new CompletableFuture<Statistics>();
            try (var stats = client().statsCmd(id).withNoStream(true).exec(new ResultCallback.Adapter<Statistics>() {
                @Override
                public void onNext(Statistics statistics) {
                    first.complete(statistics);
                }
            })) {
                stats.awaitCompletion(ANSWER.toSeconds(), TimeUnit.SECONDS);
                var statistics = first.getNow(null);
                if (statistics == null) {
                    throw new Problem(
                            "Docker returned no statistics for container " + id,
                            "Check that it is running with `./chaos status`.");
                }
                var memory = statistics.getMemoryStats();
                // Reclaimable page cache, which cgroup v1 and v2 name differently.
                var droppable = Stream.of(
                                memory.getStats().getTotalInactiveFile(),
                                memory.getStats().getInactiveFile())
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(0L);
                return new Usage(
                        Duration.ofNanos(statistics.getCpuStats().getCpuUsage().getTotalUsage()),
                        memory.getUsage() - droppable);
            } catch (IOException unclosable) {
                throw new Problem(
                        "the statistics stream of container " + id + " failed", "Run the command again.", unclosable);
            }
        });
    }

    /** Runs a Docker request, and converts a failure to a {@link Problem} that names the operation. */
    public static <T> T ask(String what, EngineRequest<T> engineRequest) {
        try {
            return engineRequest.answer();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while trying to " + what, "Run the command again.", stopped);
        } catch (DockerException refused) {
            throw new Problem(
                    "Docker failed to " + what + ": " + refused.getMessage().strip(),
                    "Run `./chaos doctor` to check Docker.",
                    refused);
        } catch (Problem known) {
            throw known;
        } catch (RuntimeException gone) {
            throw new Problem(
                    "Docker did not respond to the request to " + what + ": "
                            + ExceptionUtils.getRootCauseMessage(gone),
                    "Check that Docker is running with `docker info` or `./chaos doctor`.",
                    gone);
        }
    }

    /** One call of the Docker API. */
    @FunctionalInterface
    public interface EngineRequest<T> {
        T answer() throws InterruptedException;
    }
}
