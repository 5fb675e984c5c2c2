package aeterna.chaos.custom.source;

import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A git repository, which is only read.
 *
 * @param root the root of its working tree
 */
public record GitRepository(Path root, Programs programs) {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** These features would write to the repository, or leave files out. */
    private static final List<String> SETTINGS = List.of(
            "core.splitIndex=false",
            "core.sparseCheckout=false",
            "core.fsmonitor=",
            "core.hooksPath=/dev/null",
            "lfs.skipdownloaderrors=true");

    /** The repository that contains a directory; empty if there is none, or git is not installed. */
    public static Optional<GitRepository> around(Path directory, Programs programs) {
        if (programs.find("git").isEmpty()) {
            return Optional.empty();
        }
        return new GitRepository(directory, programs)
                .answer("rev-parse", "--show-toplevel")
                .map(root -> new GitRepository(Path.of(root), programs));
    }

    /** The commit that a revision names. A CI job's clone has its other branches only under the name of their remote. */
    public Optional<String> commit(String revision) {
        if (revision.startsWith("-")) {
            return Optional.empty();
        }
        return Stream.of(revision, "origin/" + revision)
                .flatMap(name -> answer("rev-parse", "--verify", "--quiet", name + "^{commit}").stream())
                .filter(commit -> commit.matches("[0-9a-f]+"))
                .findFirst();
    }

    /** A path of the working tree, relative to its root. The path itself may be a symbolic link, and need not exist. */
    public Path relative(Path path) {
        var absolute = path.toAbsolutePath().normalize();
        try {
            var real = Files.isDirectory(absolute)
                    ? absolute.toRealPath()
                    : absolute.getParent().toRealPath().resolve(absolute.getFileName());
            return root.toRealPath().relativize(real);
        } catch (IOException unreadable) {
            throw new Problem("cannot read " + path + ": " + unreadable, "Check its permissions.", unreadable);
        }
    }

    /** The commit that the working tree has; empty if it has been changed since. */
    Optional<String> cleanCommit() {
        return answer("--no-optional-locks", "status", "--porcelain")
                .filter(String::isEmpty)
                .flatMap(clean -> commit("HEAD"));
    }

    /** The paths of the working tree that git does not ignore. A submodule is one path. */
    List<String> workingFiles() {
        return paths(git("ls-files", "-z", "--cached", "--others", "--exclude-standard"));
    }

    /** The paths that a command prints, separated by NUL. */
    List<String> paths(Invocation command) {
        var result = programs.capture(command);
        if (!result.ok()) {
            throw new Problem("git cannot read " + root + ": " + result.err(), "Fetch the revision completely.");
        }
        return Stream.of(result.out().split("\0"))
                .filter(path -> !path.isEmpty())
                .toList();
    }

    /** What a command prints; empty if it fails. */
    Optional<String> answer(String... arguments) {
        return Optional.of(programs.capture(git(arguments))).filter(Output::ok).map(Output::out);
    }

    Invocation git(String... arguments) {
        return Invocation.of("git")
                .and(SETTINGS.stream()
                        .flatMap(setting -> Stream.of("-c", setting))
                        .toList())
                .and(List.of(arguments))
                .in(root)
                .atMost(TIMEOUT);
    }
}
