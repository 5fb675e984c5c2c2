package aeterna.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What the Go programs of images have in common is compiled once, as long as all ask for the same version of it. */
class GoModulesTest {
    private static final Path IMAGES = Path.of("images");

    /**
     * Kubernetes is built with what its release is built with, its etcd too, and kind with what upstream builds it with. netops is
     * built alone, as every testbed needs it.
     */
    private static final Set<Path> APART = Set.of(
            IMAGES.resolve("offline/node/kubernetes"),
            IMAGES.resolve("offline/kind-node/etcd"),
            IMAGES.resolve("offline/kind"),
            IMAGES.resolve("netops"),
            IMAGES.resolve("offline/nats"),
            IMAGES.resolve("offline/miniflux"));

    private static final Pattern REQUIRED = Pattern.compile("(?m)^(?:require )?\\s*(\\S+\\.\\S+/\\S+) (v[\\w.+-]+)");

    @Test
    void librariesAreAskedForInOneVersion() throws IOException {
        var modules = modules();
        assertThat(modules).hasSizeGreaterThan(5);
        var versions = new TreeMap<String, Map<String, Set<Path>>>();
        for (Path module : modules) {
            var found = REQUIRED.matcher(Files.readString(module.resolve("go.mod")));
            while (found.find()) {
                versions.computeIfAbsent(found.group(1), library -> new TreeMap<>())
                        .computeIfAbsent(found.group(2), version -> new TreeSet<>())
                        .add(module);
            }
        }
        assertThat(versions).containsKey("golang.org/x/sys");
        versions.values().removeIf(of -> of.size() == 1);
        assertThat(versions)
                .as("`go get LIBRARY@VERSION && go mod tidy` in the folders with the older version")
                .isEmpty();
    }

    private static List<Path> modules() throws IOException {
        try (var files = Files.walk(IMAGES)) {
            return files.filter(file -> file.endsWith("go.mod"))
                    .map(Path::getParent)
                    .filter(module -> !APART.contains(module))
                    .sorted()
                    .toList();
        }
    }
}
