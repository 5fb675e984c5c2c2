package aeterna.chaos.cluster.docker;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The Docker volume that all nodes of a testbed mount. It holds the ReadWriteMany volumes, so no node failure affects them. */
public record SharedStorage(DockerEngine engine, String testbed) {
    /** The mount path in a node, which the provisioner's add-on also names. */
    public static final String MOUNT = "/shared-volumes";

    /**
     * The volume of one testbed.
     *
     * @param directory its path on the Docker host. Only kind uses it, because Docker Desktop may refuse to mount that path
     */
    public record SharedVolume(String name, String directory) {}

    /** Docker chooses a name that is not in use. */
    public SharedVolume create() {
        var created = DockerEngine.ask(
                "create the shared volume of " + testbed,
                () -> engine.client()
                        .createVolumeCmd()
                        .withLabels(Map.of(Labels.SHARED_BY, testbed))
                        .exec());
        return new SharedVolume(created.getName(), created.getMountpoint());
    }

    /** Call it after the nodes are removed. */
    public void remove() {
        DockerEngine.ask("remove the shared volume of " + testbed, () -> {
            var found = engine.client()
                    .listVolumesCmd()
                    .withFilter("label", List.of(Labels.SHARED_BY + "=" + testbed))
                    .exec();
            Stream.ofNullable(found.getVolumes())
                    .flatMap(List::stream)
                    .forEach(volume ->
                            engine.client().removeVolumeCmd(volume.getName()).exec());
            return null;
        });
    }
}
