package aeterna.chaos.topology;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads topologies from kind configuration files, by name or by path.
 *
 * @param folder the directory of the built-in topologies, {@code kind-config/}
 */
public record TopologyFile(Path folder) {
    private static final String ENDING = ".yaml";

    /** The names that {@link #read} takes. */
    public List<String> names() {
        return names(folder).stream()
                .filter(name -> name.endsWith(ENDING) && !name.equals("node-timers.yaml"))
                .map(name -> name.substring(0, name.length() - ENDING.length()))
                .toList();
    }

    private static List<String> names(Path folder) {
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    // Skips the hidden files of editors and file managers.
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new Problem(folder + " cannot be listed", "Check the directory name.", unreadable);
        }
    }

    /** The topology of that name or path. */
    public Topology read(String named) {
        return look(named).topology();
    }

    /**
     * As {@link #read(String)}, with notes on ignored or changed settings.
     *
     * @throws Problem with all errors in the file and their lines
     */
    public TopologyReading look(String named) {
        if (names().contains(named)) {
            return read(named, folder.resolve(named + ENDING));
        }
        var file = Path.of(named);
        if (Files.exists(file) && !Files.isDirectory(file)) {
            return read(name(file), file);
        }
        var parent = file.getParent();
        if (parent != null && Files.isDirectory(parent)) {
            throw new Problem(
                    "the file " + named + " does not exist",
                    Nearest.remedy(
                            file.getFileName().toString(),
                            names(parent).stream()
                                    .filter(name -> name.matches(".*\\.(ya?ml|json)"))
                                    .toList()));
        }
        throw new Problem(
                "unknown topology '" + named + "' in " + folder,
                Nearest.remedy(named, names()) + " To use another file, specify its path, such as ./cluster.yaml.");
    }

    /** The name in histories and baselines. It must not depend on where a checkout or a CI job's workspace is. */
    private String name(Path file) {
        var home = folder.toAbsolutePath().normalize().getParent();
        var path = file.toAbsolutePath().normalize();
        var known = path.getFileName().toString().replaceFirst("\\.yaml$", "");
        if (path.getParent().equals(folder.toAbsolutePath().normalize()) && names().contains(known)) {
            return known;
        }
        var workspace = Path.of("").toAbsolutePath();
        if (path.startsWith(workspace) && !path.startsWith(home) && !home.startsWith(workspace)) {
            return workspace.relativize(path).toString();
        }
        var relative = home.relativize(path).toString();
        return relative.length() < path.toString().length() ? relative : path.toString();
    }

    private static TopologyReading read(String name, Path file) {
        var documents = Yaml.readAll(file);
        return documents.stream()
                .filter(KindConfiguration::isOne)
                .findFirst()
                .map(document -> KindConfiguration.read(name, document))
                .orElseThrow(() -> new Problem(
                        file + " contains no kind cluster configuration",
                        "A kind configuration starts with apiVersion: kind.x-k8s.io/v1alpha4. "
                                + KindConfiguration.EXAMPLE));
    }
}
