package aeterna.chaos.session.parts;

import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.FileUtils;

/**
 * The files of one commit, in a temporary directory. The repository is only read.
 *
 * @param repository the root of the working tree
 */
public record GitRevision(String commit, Path repository, Path temporary) implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /**
     * Copies a revision of the repository that contains a directory.
     *
     * @param parent where the temporary directory is created
     */
    public static GitRevision export(String revision, Path within, Path parent, Programs programs) {
        var root = programs.capture(git(within, "rev-parse", "--show-toplevel"));
        if (!root.ok()) {
            throw new Problem(
                    "--against '" + revision + "' is not a file, and git cannot read a repository at " + within + ": "
                            + root.err(),
                    "Specify another stack file, or keep the stack in a git repository.");
        }
        var repository = Path.of(root.out());
        var commit = Optional.of(revision)
                .filter(name -> !name.startsWith("-"))
                .map(name -> programs.capture(git(repository, "rev-parse", "--verify", "--quiet", name + "^{commit}")))
                .filter(found -> found.ok() && found.out().matches("[0-9a-f]+"))
                .orElseThrow(
                        () -> new Problem(
                                "unknown revision '" + revision + "': it is neither a stack file nor a commit of "
                                        + repository,
                                "Check its spelling, or fetch it. In GitHub Actions, set fetch-depth: 0 for actions/checkout."));
        try {
            var copy = new GitRevision(
                    commit.out(), repository, Files.createTempDirectory(Files.createDirectories(parent), "reference-"));
            copy.checkOut(programs);
            return copy;
        } catch (IOException unwritable) {
            throw new Problem(
                    "cannot copy the revision to " + parent + ": " + unwritable,
                    "Make it writable, or set XDG_CACHE_HOME to another directory.",
                    unwritable);
        }
    }

    /** Uses a private index, because {@code git archive} omits the files that are marked {@code export-ignore}. */
    private void checkOut(Programs programs) throws IOException {
        for (var step : List.of(
                List.of("read-tree", "--no-recurse-submodules", commit),
                List.of("checkout-index", "--all", "--prefix=" + tree() + "/"))) {
            // These features would write to the repository, or leave files out.
            var result = programs.capture(git(
                            repository,
                            "-c",
                            "core.splitIndex=false",
                            "-c",
                            "core.sparseCheckout=false",
                            "-c",
                            "core.fsmonitor=",
                            "-c",
                            "core.hooksPath=/dev/null")
                    .and(step)
                    .with("GIT_INDEX_FILE", temporary.resolve("index").toString())
                    .with("GIT_LFS_SKIP_SMUDGE", "1"));
            if (!result.ok()) {
                close();
                throw new Problem("git cannot read the commit " + commit + ": " + result.err(), "Fetch it completely.");
            }
        }
        // A signal during the first deployment ends the process before anything is closed.
        try (var files = Files.walk(temporary)) {
            files.forEach(file -> file.toFile().deleteOnExit());
        }
    }

    private static Invocation git(Path directory, String... arguments) {
        return Invocation.of("git").and(List.of(arguments)).in(directory).atMost(TIMEOUT);
    }

    private Path tree() {
        return temporary.resolve("tree");
    }

    /** This revision's copy of a file or directory of the working tree. */
    public Path copyOf(Path path) {
        try {
            var relative = repository
                    .toRealPath()
                    .relativize(path.toAbsolutePath().getParent().toRealPath().resolve(path.getFileName()));
            if (relative.startsWith("..") || Files.notExists(tree().resolve(relative))) {
                throw new Problem("the commit has no " + relative, "Specify a revision that has it.");
            }
            return tree().resolve(relative);
        } catch (IOException unreadable) {
            throw new Problem("cannot read " + path + ": " + unreadable, "Check its permissions.", unreadable);
        }
    }

    /** A message with the paths as the repository has them, because the copy is gone when the user reads it. */
    public String withoutCopy(String message) {
        return message.replace(tree() + "/", "");
    }

    @Override
    public void close() {
        FileUtils.deleteQuietly(temporary.toFile());
    }
}
