package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The disk space that compiling Go programs takes, in GiB.
 *
 * @param eachCache in the build cache, and again in the module cache
 */
record CompilerSpace(double eachCache, double programs) {
    /** Enough for all programs of this project, including Kubernetes. */
    private static final CompilerSpace LARGE = new CompilerSpace(3.5, 0.5);

    /** netops takes 0.08 GiB in all. */
    private static final CompilerSpace SMALL = new CompilerSpace(0.2, 0.1);

    /** netops has 20 lines in its {@code go.sum}, and a module with a Kubernetes client has over 100. */
    private static final int FEW_CHECKSUMS = 30;

    /** @param modules the directories of the programs' modules */
    static CompilerSpace of(List<Path> modules) {
        return modules.stream().mapToInt(CompilerSpace::checksums).sum() <= FEW_CHECKSUMS ? SMALL : LARGE;
    }

    private static int checksums(Path module) {
        var file = module.resolve("go.sum");
        try {
            return Files.exists(file) ? Files.readAllLines(file).size() : 0;
        } catch (IOException unreadable) {
            throw new Problem(file + " cannot be read: " + unreadable.getMessage(), "Make it readable.", unreadable);
        }
    }
}
