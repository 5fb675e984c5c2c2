package aeterna.chaos.cluster;

import static aeterna.chaos.cluster.ManifestTemplatesTest.HOME;
import static aeterna.chaos.cluster.ManifestTemplatesTest.complaints;
import static aeterna.chaos.cluster.ManifestTemplatesTest.files;
import static aeterna.chaos.cluster.ManifestTemplatesTest.images;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.stack.Profile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Aeterna's manifests are valid for the pinned Kubernetes release. */
class StackTemplatesTest {
    static List<String> profiles() throws IOException {
        var folder = HOME.resolve("stack/profiles");
        return files(folder).stream()
                .filter(file -> file.getParent().equals(folder))
                .map(file -> file.getFileName().toString().replace(".yaml", ""))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void theStackIsValidInEveryProfile(String profile) throws IOException {
        var values = new TreeMap<>(Profile.read(HOME.resolve("stack"), profile).values());
        values.putAll(images());
        RealFlavours.read(HOME.resolve("stack"))
                .imageNames()
                .forEach(name -> values.put("image." + RealFlavours.PREFIX + name, "registry/" + name + ":1"));
        values.put("stack.upstream", "");
        values.put("stack.leftOut", "");
        // What a backup or a restore fills in, when there is one.
        values.put("backup.name", "now");
        values.put("restore.name", "aeterna-postgres-restored");
        values.put("restore.time", "2026-01-01T12:00:00Z");
        var complaints = new ArrayList<String>();
        var checked = 0;
        for (Path file : files(HOME.resolve("stack"))) {
            if (isManifest(file)) {
                complaints.addAll(complaints(file, values));
                checked++;
            }
        }
        assertThat(complaints).isEmpty();
        assertThat(checked).as("manifests checked").isGreaterThanOrEqualTo(8);
    }

    /** Profiles, Helm values and the patches of flavours are not Kubernetes objects. */
    private static boolean isManifest(Path file) {
        var flavours = HOME.resolve("stack/flavours");
        return !file.startsWith(HOME.resolve("stack/profiles"))
                && !file.startsWith(HOME.resolve("stack/release"))
                && (!file.startsWith(flavours) || flavours.relativize(file).getNameCount() == 3);
    }
}
