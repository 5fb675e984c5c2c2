package aeterna.chaos.bench;

import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A clone of one revision whose images Docker cannot have yet.
 *
 * @param mark a unique part of the tag of each image that it builds
 */
public record FreshCheckout(Path directory, String mark) {
    private static final Pattern VERSION = Pattern.compile("(?m)^version: \"?([\\w.]+).*");

    public static FreshCheckout of(Path repository, String revision, Path directory, Programs programs) {
        var commit = git(programs, repository, "rev-parse", "--verify", "--end-of-options", revision + "^{commit}");
        git(programs, repository, "clone", "--quiet", "--shared", "--no-checkout", ".", directory.toString());
        git(programs, directory, "checkout", "--quiet", "--detach", commit);
        var checkout = new FreshCheckout(
                directory, "first-run-" + UUID.randomUUID().toString().substring(0, 8));
        checkout.makeImagesUnique();
        return checkout;
    }

    private static String git(Programs programs, Path directory, String... arguments) {
        var result =
                programs.capture(Invocation.of("git").and(List.of(arguments)).in(directory));
        if (!result.ok()) {
            throw new Problem(
                    "cannot check out the revision: " + result.err().strip(),
                    "Run the benchmark in a git checkout, and specify one of its commits.");
        }
        return result.out().strip();
    }

    /** Edits the recipes as text, because those of another revision may have other keys. */
    void makeImagesUnique() {
        try (var files = Files.walk(directory.resolve("images"))) {
            for (var recipe : files.filter(file -> file.endsWith("image.yaml")).toList()) {
                var text = Files.readString(recipe);
                var version = VERSION.matcher(text);
                Files.writeString(
                        recipe,
                        version.find()
                                ? version.replaceFirst("version: $1-" + mark)
                                : text + "\nversion: " + mark + "\n");
            }
            // Docker's layer cache must miss too.
            Files.writeString(directory.resolve("images/offline/base/overlay/etc/first-run"), mark);
        } catch (IOException failed) {
            throw new Problem("cannot write to " + directory + ": " + failed, "Check the free disk space.", failed);
        }
    }

    /** The images that it has built. No other checkout has them. */
    public List<String> images(Programs programs) {
        return programs.capture(Invocation.of("docker", "image", "ls", "--format", "{{.Repository}}:{{.Tag}}"))
                .out()
                .lines()
                .filter(image -> image.contains(mark))
                .toList();
    }
}
