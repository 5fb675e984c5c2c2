package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.archive.ImageArchive;
import aeterna.chaos.cluster.docker.DockerEngine;
import aeterna.chaos.cluster.docker.node.NetopsPipe;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.model.testbed.ImageIds;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.process.EngineAddress;
import aeterna.chaos.time.Timekeeper;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.io.FileUtils;
import tools.jackson.databind.JsonNode;

/**
 * A registry container that serves local images to the nodes. The nodes use it as a mirror of every registry, and fall back to upstream.
 *
 * <p>Images are kept by id in a volume that outlives testbeds, so each is uploaded once per machine. Tags belong to one testbed: neither an
 * earlier testbed nor a concurrent one decides which build a tag stands for.
 */
record RegistryMirror(DockerEngine engine, String testbed, Timekeeper time) {
    /** Outlives testbeds, and is removed with the images. */
    static final String VOLUME = "aeterna-chaos-registry";

    private static final int PORT = 5000;

    /** Usually one second, but much longer on a host that is compiling. */
    private static final Duration START = Duration.ofMinutes(3);

    private static final String MOUNT = "/var/lib/registry";

    /** The registry's own layout below its root directory. */
    private static final String DATA = "docker/registry/v2/";

    String container() {
        return testbed + "-registry";
    }

    /** Starts it at a fixed address and waits until it answers. */
    void start(Map<String, String> labels, Image image, String address) {
        var root = "testbeds/" + UUID.randomUUID();
        DockerEngine.ask("start the registry", () -> {
            var created = engine.client()
                    .createContainerCmd(image.reference())
                    .withName(container())
                    .withLabels(labels)
                    .withEnv("REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY=" + MOUNT + "/" + root)
                    .withExposedPorts(ExposedPort.tcp(PORT))
                    .withIpv4Address(address)
                    .withHostConfig(HostConfig.newHostConfig()
                            .withNetworkMode(testbed)
                            .withBinds(new Bind(VOLUME, new Volume(MOUNT)))
                            .withPortBindings(
                                    new PortBinding(Ports.Binding.bindIp(EngineAddress.HERE), ExposedPort.tcp(PORT))))
                    .exec();
            engine.extract("start the registry", created.getId(), MOUNT, layout(root));
            engine.client().startContainerCmd(created.getId()).exec();
            return created;
        });
        time.eventually(START, () -> !isRunning() || client().responds());
        requireResponding();
    }

    void requireResponding() {
        if (!isRunning() || !client().responds()) {
            throw new Problem(
                    "the testbed's registry " + (isRunning() ? "does not respond" : "ended")
                            + "; last lines of its log:\n" + engine.logTail(container(), 10),
                    "Run `./chaos down` and `./chaos up` again.");
        }
    }

    private boolean isRunning() {
        return Boolean.TRUE.equals(engine.inspect(container()).getState().getRunning());
    }

    /** A tar archive of a new root directory, in which the blobs and the store are links to the shared ones. */
    static byte[] layout(String root) {
        var tar = new ByteArrayOutputStream();
        try (var archive = new TarArchiveOutputStream(tar)) {
            archive.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            var links = List.of(DATA + "blobs", DATA + "repositories/" + RegistryClient.STORE);
            // Docker 29.7.0 does not create the parents of a directory.
            var directories = new TreeSet<Path>();
            for (var shared : links) {
                Stream.of(Path.of(shared), Path.of(root, shared).getParent())
                        .flatMap(last -> Stream.iterate(last, Objects::nonNull, Path::getParent))
                        .forEach(directories::add);
            }
            for (var directory : directories) {
                archive.putArchiveEntry(new TarArchiveEntry(directory + "/"));
                archive.closeArchiveEntry();
            }
            for (var shared : links) {
                var link = new TarArchiveEntry(root + "/" + shared, TarArchiveEntry.LF_SYMLINK);
                link.setLinkName(Path.of(link.getName())
                        .getParent()
                        .relativize(Path.of(shared))
                        .toString());
                archive.putArchiveEntry(link);
                archive.closeArchiveEntry();
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to an in-memory buffer failed", impossible);
        }
        return tar.toByteArray();
    }

    /**
     * Serves each image under its reference. One without an id is resolved now.
     *
     * @return the images that are left to the nodes, because Docker's copy is incomplete
     */
    List<Image> fill(Collection<Image> images, Progress progress) {
        var registry = client();
        var incomplete = new ArrayList<Image>();
        for (var image : images) {
            var id = image.id().isEmpty() ? engine.imageId(image.reference()) : image.id();
            var build = image.build().isEmpty() ? id : image.build();
            try {
                var manifest = registry.stored(build);
                if (manifest.isEmpty()) {
                    manifest = upload(registry, image.reference(), id, build, progress);
                }
                if (manifest.isPresent()) {
                    registry.tag(manifest.get(), ImageReference.parse(image.reference()));
                } else {
                    incomplete.add(image);
                }
            } catch (IOException failed) {
                throw notUploaded(image.reference(), failed);
            }
        }
        incomplete.forEach(image -> leaveToNodes(registry, image.reference(), progress));
        return incomplete;
    }

    /** See {@link aeterna.chaos.cluster.Testbed#buildOf}. */
    String buildOf(String imageId) {
        try {
            return imageId.contains("@")
                    ? client().build(ImageReference.parse(imageId)).orElse(imageId)
                    : imageId;
        } catch (IOException failed) {
            throw new UncheckedIOException("the testbed's registry does not respond", failed);
        }
    }

    /** The nodes ask this registry first, so another build under the same name would be tested unnoticed. */
    private static void leaveToNodes(RegistryClient registry, String reference, Progress progress) {
        var defect = "Docker exports " + reference
                + " without some of its layers. This is a bug of its containerd image store" + " (moby/moby#49473)";
        try {
            if (registry.serves(ImageReference.parse(reference))) {
                throw new Problem(
                        defect + ", and the testbed has another build under that name",
                        "Run `./chaos down`. The nodes of a new testbed pull the image from its own registry.");
            }
        } catch (IOException failed) {
            throw notUploaded(reference, failed);
        }
        progress.report("warning: " + defect
                + ". The nodes pull the image from its own registry, without your Docker settings");
    }

    private static Problem notUploaded(String reference, IOException failed) {
        return new Problem(
                "cannot upload " + reference + " to the testbed's registry: " + failed.getMessage(),
                "Check the free space of Docker's disk and of the temporary directory, and run the command again.",
                failed);
    }

    /** Empty if Docker's export is incomplete. */
    private Optional<JsonNode> upload(
            RegistryClient registry, String reference, String id, String build, Progress progress) throws IOException {
        var architecture = engine.architecture();
        var directory = Files.createTempDirectory("aeterna-chaos-image");
        var step = progress.begin(
                "registry: uploading " + reference + " (" + ImageIds.abbreviated(build) + ")", Duration.ofSeconds(5));
        try (var saved = DockerEngine.ask(
                "export the image " + reference,
                () -> engine.client().saveImageCmd(id).exec())) {
            var files = new ImageArchive(saved, directory).image(architecture);
            if (files.isEmpty()) {
                step.failed("incomplete");
                return Optional.empty();
            }
            var manifest = registry.store(build, files.get());
            step.close();
            return Optional.of(manifest);
        } catch (IOException | RuntimeException failed) {
            step.failed("see below");
            throw failed;
        } finally {
            FileUtils.deleteQuietly(directory.toFile());
        }
    }

    /** The registry has no authentication, so its port stays on the loopback interface of a remote host too. */
    private RegistryClient client() {
        var address = EngineAddress.HERE + ":" + hostPort();
        if (!engine.address().elsewhere()) {
            return new RegistryClient(address, SocketFactory.getDefault());
        }
        var inside = engine.inspect(container())
                .getNetworkSettings()
                .getNetworks()
                .get(testbed)
                .getIpAddress();
        return new RegistryClient(
                address, new TunnelSockets(socket -> NetopsPipe.open(engine, testbed, inside + ":" + PORT, socket)));
    }

    private int hostPort() {
        var bindings = engine.inspect(container())
                .getNetworkSettings()
                .getPorts()
                .getBindings()
                .get(ExposedPort.tcp(PORT));
        if (bindings == null || bindings.length == 0) {
            throw new Problem(
                    "the testbed's registry (" + container() + ") is not running",
                    "Run `./chaos down` and `./chaos up` again.");
        }
        return Integer.parseInt(bindings[0].getHostPortSpec());
    }
}
