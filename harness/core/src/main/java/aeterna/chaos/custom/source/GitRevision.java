package aeterna.chaos.custom.source;

import aeterna.chaos.format.Shell;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files of one commit, with those of its submodules, in a temporary directory.
 *
 * @param changed the paths in which the working tree differs from it, relative to the root. Ignored files do not count
 */
public record GitRevision(String commit, GitRepository repository, SourceCopy copy, List<String> changed)
        implements AutoCloseable {
    private static final String SUBMODULE = "160000 ";

    /** Copies a commit into a temporary directory below the cache. */
    public static GitRevision export(GitRepository repository, String commit, Path cache) {
        var copy = SourceCopy.in(cache);
        try {
            var index = copy.directory().resolve("index");
            checkOut(repository, commit, index, copy.tree());
            var changed = Stream.of(
                            repository.git("diff", "--name-only", "--no-renames", "--ignore-submodules=none", "-z"),
                            repository.git("ls-files", "--others", "--exclude-standard", "-z"))
                    .flatMap(command -> repository.paths(using(index, command)).stream())
                    .sorted()
                    .toList();
            copy.deleteOnExit();
            return new GitRevision(commit, repository, copy, changed);
        } catch (RuntimeException failed) {
            copy.close();
            throw failed;
        }
    }

    /** Uses a private index, because {@code git archive} omits the files that are marked {@code export-ignore}. */
    private static void checkOut(GitRepository repository, String commit, Path index, Path target) {
        repository.paths(using(index, repository.git("read-tree", "--no-recurse-submodules", commit)));
        repository.paths(using(index, repository.git("checkout-index", "--all", "--prefix=" + target + "/")));
        var entries = repository.paths(using(index, repository.git("ls-files", "--stage", "-z")));
        for (var i = 0; i < entries.size(); i++) {
            if (entries.get(i).startsWith(SUBMODULE)) {
                var fields = entries.get(i).split("[ \t]", 4);
                checkOutSubmodule(
                        repository, fields[3], fields[1], Path.of(index + "-" + i), target.resolve(fields[3]));
            }
        }
    }

    private static void checkOutSubmodule(GitRepository parent, String path, String commit, Path index, Path target) {
        var submodule = new GitRepository(parent.root().resolve(path), parent.programs());
        if (Files.notExists(submodule.root().resolve(".git"))) {
            // The working tree lacks it too.
            return;
        }
        if (submodule.commit(commit).isEmpty()) {
            throw new Problem(
                    "the submodule " + path + " lacks the commit " + commit + ", which the reference needs",
                    "Run `" + Shell.line(List.of("git", "-C", submodule.root().toString(), "fetch", "origin", commit))
                            + "`.");
        }
        checkOut(submodule, commit, index, target);
    }

    private static Invocation using(Path index, Invocation command) {
        return command.with("GIT_INDEX_FILE", index.toString());
    }

    /** The root of the copied files. */
    public Path tree() {
        return copy.tree();
    }

    /** Where this revision has a file or directory of the working tree, if it has it at all. */
    public Path placeOf(Path path) {
        var relative = repository.relative(path);
        if (relative.startsWith("..")) {
            throw new Problem(path + " is outside the repository " + repository.root(), "Move it into the repository.");
        }
        return tree().resolve(relative);
    }

    /** This revision's copy of a file or directory of the working tree. */
    public Path copyOf(Path path) {
        var place = placeOf(path);
        if (Files.notExists(place)) {
            throw new Problem("the commit has no " + tree().relativize(place), "Specify a revision that has it.");
        }
        return place;
    }

    /** Where the working tree has a path of this copy. */
    public Path original(Path copied) {
        return repository.root().resolve(tree().relativize(copied));
    }

    /** A message with the paths as the repository has them, because the copy is gone when the user reads it. */
    public String withoutCopy(String message) {
        return message.replace(tree() + "/", "").replace(tree().toString(), ".");
    }

    @Override
    public void close() {
        copy.close();
    }
}
