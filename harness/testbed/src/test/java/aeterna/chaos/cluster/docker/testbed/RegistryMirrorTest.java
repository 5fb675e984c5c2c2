package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;

class RegistryMirrorTest {
    @Test
    void eachEntryOfTheLayoutFollowsItsParent() throws IOException {
        var directories = new HashSet<Path>();
        var targets = new ArrayList<Path>();
        try (var archive = new TarArchiveInputStream(new ByteArrayInputStream(RegistryMirror.layout("testbeds/one")))) {
            for (var entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                var path = Path.of(entry.getName());
                assertThat(path.getParent() == null || directories.contains(path.getParent()))
                        .as(entry.getName())
                        .isTrue();
                if (entry.isSymbolicLink()) {
                    targets.add(path.resolveSibling(entry.getLinkName()).normalize());
                } else {
                    directories.add(path);
                }
            }
        }
        assertThat(targets).hasSize(2).isSubsetOf(directories);
    }
}
