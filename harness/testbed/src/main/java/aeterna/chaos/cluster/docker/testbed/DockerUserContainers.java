package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.UserContainers;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.cluster.docker.AttachedContainer;
import aeterna.chaos.cluster.docker.DockerEngine;
import aeterna.chaos.cluster.docker.Labels;
import aeterna.chaos.cluster.docker.node.Netops;
import aeterna.chaos.model.Problem;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.Volume;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Containers in the network namespace of the control-plane node. That node routes to every Service and pod, and faults never stop it.
 * Their output goes through Docker, so it does not depend on the Kubernetes API either.
 *
 * @param controlPlane the id of that node's container
 * @param blueprint names and builds the netops image
 */
record DockerUserContainers(DockerEngine engine, String testbed, String controlPlane, Blueprint blueprint)
        implements UserContainers {
    private static final int EXECUTABLE = 0b111_101_101;
    private static final int SHORT_ID = 12;

    @Override
    public UserProgram program(ContainerRequest request) {
        return program(request, Labels.USER_CONTAINER);
    }

    private UserProgram program(ContainerRequest request, String role) {
        return listener -> {
            var container = new AttachedContainer(engine, create(request, role), listener);
            try {
                copy(request.files(), container.id());
                container.start(request.interactive());
            } catch (RuntimeException failed) {
                container.close();
                throw failed;
            }
            return container;
        };
    }

    @Override
    public UserProgram relay() {
        blueprint.helpers().run();
        return program(
                new ContainerRequest(
                        blueprint.netops(),
                        List.of(Netops.PROGRAM, "relay"),
                        Map.of(),
                        List.of(),
                        true,
                        "",
                        Optional.empty()),
                Labels.RELAY);
    }

    @Override
    public List<String> existing() {
        return containers().stream().map(DockerUserContainers::name).toList();
    }

    @Override
    public List<String> removeAll() {
        var left = containers();
        left.forEach(container -> engine.remove(container.getId()));
        return left.stream().map(DockerUserContainers::name).toList();
    }

    private List<Container> containers() {
        return engine.labelled(Labels.TESTBED, testbed).stream()
                .filter(container ->
                        Labels.USER_CONTAINER.equals(container.getLabels().get(Labels.ROLE)))
                .toList();
    }

    private static String name(Container container) {
        return container.getId().substring(0, SHORT_ID) + " (" + container.getImage() + ")";
    }

    private String create(ContainerRequest request, String role) {
        var host = HostConfig.newHostConfig()
                .withNetworkMode("container:" + controlPlane)
                .withAutoRemove(role.equals(Labels.RELAY))
                .withCapDrop(Capability.NET_RAW)
                .withLogConfig(new LogConfig(LogConfig.LoggingType.NONE));
        request.nameServer().ifPresent(address -> host.withBinds(resolver(address, request.namespace())));
        return DockerEngine.ask(
                "create a container from " + request.image(),
                () -> engine.client()
                        .createContainerCmd(request.image())
                        .withLabels(Map.of(Labels.TESTBED, testbed, Labels.ROLE, role))
                        .withHostConfig(host)
                        .withEntrypoint(request.command())
                        .withEnv(request.environment().entrySet().stream()
                                .map(variable -> variable.getKey() + "=" + variable.getValue())
                                .toList())
                        .withStdinOpen(request.interactive())
                        .withStdInOnce(request.interactive())
                        .exec()
                        .getId());
    }

    /**
     * Docker has no DNS options for a container that shares another's network, so the file is mounted. It is kept in a volume of the
     * node, because Docker may run on another machine.
     */
    private Bind resolver(String nameServer, String namespace) {
        var volume = engine.inspect(controlPlane).getMounts().stream()
                .filter(mount -> mount.getName() != null && Boolean.TRUE.equals(mount.getRW()))
                .max(Comparator.comparing(mount -> mount.getDestination().getPath()))
                .orElseThrow(() -> new Problem(
                        "the control-plane node of the testbed " + testbed + " has no volume",
                        "Recreate the testbed with `./chaos down` and `./chaos up`."));
        var name = "/aeterna-chaos-resolv-" + namespace + ".conf";
        var path = volume.getDestination().getPath() + name;
        var text = "nameserver " + nameServer + "\nsearch " + namespace
                + ".svc.cluster.local svc.cluster.local cluster.local\noptions ndots:5\n";
        if (engine.file(controlPlane, path).filter(text::equals).isEmpty()) {
            engine.write(controlPlane, path, text);
        }
        return new Bind(volume.getSource() + name, new Volume("/etc/resolv.conf"), AccessMode.ro);
    }

    private void copy(List<Path> files, String container) {
        if (files.isEmpty()) {
            return;
        }
        var directory = FILES.substring(1) + "/";
        var tar = new ByteArrayOutputStream();
        try (var archive = new TarArchiveOutputStream(tar)) {
            archive.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            archive.putArchiveEntry(new TarArchiveEntry(directory));
            archive.closeArchiveEntry();
            for (var file : files) {
                var bytes = Files.readAllBytes(file);
                var entry = new TarArchiveEntry(directory + file.getFileName());
                entry.setSize(bytes.length);
                entry.setMode(EXECUTABLE);
                archive.putArchiveEntry(entry);
                archive.write(bytes);
                archive.closeArchiveEntry();
            }
        } catch (IOException unreadable) {
            throw new Problem(
                    "cannot read a container's file: " + unreadable.getMessage(), "Check 'files'.", unreadable);
        }
        engine.extract("copy files into container " + container, container, "/", tar.toByteArray());
    }
}
