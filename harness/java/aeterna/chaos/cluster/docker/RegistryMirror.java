package aeterna.chaos.cluster.docker;

import aeterna.chaos.model.Image;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.time.Timekeeper;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Volume;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.testcontainers.utility.DockerImageName;

/**
 * The registry inside: one container beside the nodes from which they pull what the local engine has, each layer once
 * per node that needs it. The nodes use it as a mirror of every registry and go upstream for what it lacks.
 *
 * <p>What was pushed is kept in a volume that outlives testbeds, so that an image is pushed once per machine.
 */
final class RegistryMirror {
    /** Kept when testbeds go; removed with the images. */
    static final String VOLUME = "aeterna-chaos-registry";

    private static final int PORT = 5000;

    /** A second is usual; on a machine that compiles meanwhile it may take many. */
    private static final Duration START = Duration.ofMinutes(3);

    private static final Duration ANSWER = Duration.ofSeconds(3);

    /** Which kind it has depends on the engine that pushed it; one that is not accepted is said not to be there. */
    private static final String MANIFESTS = String.join(
            ", ",
            "application/vnd.docker.distribution.manifest.v2+json",
            "application/vnd.docker.distribution.manifest.list.v2+json",
            "application/vnd.oci.image.manifest.v1+json",
            "application/vnd.oci.image.index.v1+json");

    private final DockerEngine dockerEngine;
    private final String container;
    private final Timekeeper time;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(ANSWER).build();

    RegistryMirror(DockerEngine dockerEngine, String testbed, Timekeeper time) {
        this.dockerEngine = dockerEngine;
        this.container = containerName(testbed);
        this.time = time;
    }

    static String containerName(String testbed) {
        return testbed + "-registry";
    }

    /** Starts it at a fixed address and waits until it answers. */
    void start(Map<String, String> labels, Image image, String network, String address) {
        dockerEngine.pullIfMissing(image.reference());
        DockerEngine.ask("start the registry", () -> {
            var created = dockerEngine
                    .client()
                    .createContainerCmd(image.reference())
                    .withName(container)
                    .withLabels(labels)
                    .withExposedPorts(ExposedPort.tcp(PORT))
                    .withIpv4Address(address)
                    .withHostConfig(HostConfig.newHostConfig()
                            .withNetworkMode(network)
                            .withBinds(new Bind(VOLUME, new Volume("/var/lib/registry")))
                            .withPortBindings(new PortBinding(
                                    Addresses.binding(dockerEngine.address(), ""), ExposedPort.tcp(PORT))))
                    .exec();
            dockerEngine.client().startContainerCmd(created.getId()).exec();
            return created;
        });
        time.eventually(START, () -> status("/v2/") == 200 || !isRunning());
        if (status("/v2/") != 200) {
            throw new Problem(
                    "the testbed's registry "
                            + (isRunning() ? "did not respond within " + START.toMinutes() + " min" : "ended")
                            + "; last lines of its log:\n" + dockerEngine.logTail(container, 10),
                    "Run `./chaos down` and `./chaos up` again.");
        }
    }

    private boolean isRunning() {
        return Boolean.TRUE.equals(dockerEngine.inspect(container).getState().getRunning());
    }

    /** Pushes those of the images that the local engine has and the registry has not; the nodes pull the others upstream. */
    void fill(Collection<Image> images, Progress progress) {
        for (Image image : images) {
            var path = Reference.of(image.reference());
            if (dockerEngine.has(image.reference()) && status(path.manifest()) != 200) {
                push(image, path, progress);
            }
        }
    }

    private void push(Image image, Reference path, Progress progress) {
        var step = progress.begin("registry: pushing " + image.reference(), Duration.ofSeconds(5));
        // The engine pushes, and has the registry on its own machine.
        var repository = "127.0.0.1:" + hostPort() + "/" + path.repository();
        DockerEngine.ask("push " + image.reference() + " to the testbed's registry", () -> {
            dockerEngine
                    .client()
                    .tagImageCmd(image.reference(), repository, path.tag())
                    .exec();
            try {
                dockerEngine
                        .client()
                        .pushImageCmd(repository)
                        .withTag(path.tag())
                        .start()
                        .awaitCompletion();
            } catch (DockerClientException refused) {
                throw refusedPush(image.reference(), refused);
            } finally {
                // Only the name: the image itself stays under its own.
                dockerEngine
                        .client()
                        .removeImageCmd(repository + ":" + path.tag())
                        .exec();
            }
            return null;
        });
        step.close();
    }

    /** Docker speaks plain HTTP to a registry on its own machine; Podman does when it is told to. */
    static Problem refusedPush(String image, DockerClientException refused) {
        var why = String.valueOf(refused.getMessage()).strip();
        return new Problem(
                "Docker could not push " + image + " to the testbed's registry: " + why,
                why.contains("HTTP response to HTTPS client")
                        ? "Configure Podman to allow insecure registries on 127.0.0.1. `./chaos doctor` shows how."
                        : "Run `./chaos down` and `./chaos up` again.",
                refused);
    }

    private int hostPort() {
        var bindings = dockerEngine
                .inspect(container)
                .getNetworkSettings()
                .getPorts()
                .getBindings()
                .get(ExposedPort.tcp(PORT));
        if (bindings == null || bindings.length == 0) {
            throw new Problem(
                    "the testbed's registry (" + container + ") is not running",
                    "Run `./chaos down` and `./chaos up` again.");
        }
        // Published at every address, it may have another number for IPv6.
        var ours = Stream.of(bindings)
                .filter(binding -> !"::".equals(binding.getHostIp()))
                .findFirst()
                .orElse(bindings[0]);
        return Integer.parseInt(ours.getHostPortSpec());
    }

    private int status(String path) {
        var request = HttpRequest.newBuilder(
                        URI.create("http://" + dockerEngine.address().host() + ":" + hostPort() + path))
                .timeout(ANSWER)
                .header("Accept", MANIFESTS)
                .method("HEAD", HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while querying the testbed's registry", "Run the command again.", stopped);
        } catch (IOException noAnswer) {
            return 0;
        }
    }

    /**
     * An image's name without its registry's host, as a mirror is asked for it.
     *
     * @param repository such as {@code library/busybox}
     * @param tag such as {@code 1.36}
     */
    record Reference(String repository, String tag) {
        static Reference of(String reference) {
            var name = DockerImageName.parse(reference);
            var path = name.getRepository();
            boolean library = !path.contains("/") && Set.of("", "docker.io").contains(name.getRegistry());
            return new Reference(library ? "library/" + path : path, name.getVersionPart());
        }

        String manifest() {
            return "/v2/" + repository + "/manifests/" + tag;
        }
    }
}
