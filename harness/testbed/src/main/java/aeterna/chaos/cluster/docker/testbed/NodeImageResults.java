package aeterna.chaos.cluster.docker.testbed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Remembers which node images have passed or failed the self-test on this machine. Each result is an empty file.
 *
 * @param netops the image of the program that boots the nodes. Another version of it needs a new test
 */
record NodeImageResults(Path directory, String netops) {
    boolean passed(String image) {
        return Files.exists(file(image, "passed"));
    }

    /** An image that has ever passed is tried again, because its failure probably had another cause. */
    boolean failed(String image) {
        return !passed(image) && Files.exists(file(image, "failed"));
    }

    void recordPass(String image) {
        create(file(image, "passed"));
    }

    void recordFailure(String image) {
        create(file(image, "failed"));
    }

    private Path file(String image, String result) {
        return directory.resolve((image + "_" + netops).replaceAll("[^A-Za-z0-9.-]", "_") + "." + result);
    }

    private void create(Path file) {
        try {
            Files.createDirectories(directory);
            Files.writeString(file, "");
        } catch (IOException unwritable) {
            // The testbed works, and the next one repeats the test.
        }
    }
}
