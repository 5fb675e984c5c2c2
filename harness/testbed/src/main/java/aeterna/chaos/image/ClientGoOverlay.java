package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.apache.commons.io.file.PathUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * A recipe's replacements for files of Kubernetes' client library. The library imports some fifty API groups, which take minutes to
 * compile. Go's own {@code -overlay} refuses files of the module cache, so the build uses a changed copy.
 */
record ClientGoOverlay(Path files) {
    static final String MODULE = "k8s.io/client-go";

    static Optional<ClientGoOverlay> of(Recipe recipe) {
        return Optional.of(recipe.folder().resolve("client-go"))
                .filter(Files::isDirectory)
                .map(ClientGoOverlay::new);
    }

    /**
     * Writes the changed library, and a copy of the program's {@code go.mod} that selects it.
     *
     * @return the value for {@code -modfile}
     */
    Path write(Path library, Path program, Path directory) {
        var copy = directory.resolve("client-go").toAbsolutePath();
        try {
            PathUtils.copyDirectory(library, copy);
            PathUtils.copyDirectory(files, copy, StandardCopyOption.REPLACE_EXISTING);
            Files.copy(program.resolve("go.sum"), directory.resolve("go.sum"));
            return Files.writeString(
                    directory.resolve("go.mod").toAbsolutePath(),
                    Files.readString(program.resolve("go.mod")) + "\nreplace " + MODULE + " => "
                            + JsonMapper.shared().writeValueAsString(copy.toString()) + "\n");
        } catch (IOException failed) {
            throw new Problem(
                    "cannot copy " + MODULE + " to " + copy + ": " + failed,
                    "Check the disk that holds the cache.",
                    failed);
        }
    }
}
