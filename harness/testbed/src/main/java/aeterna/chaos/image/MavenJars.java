package aeterna.chaos.image;

import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The dependencies in a recipe's {@code pom.xml}. The host's Maven fetches them, so that its mirrors and proxies apply. */
record MavenJars(Programs programs, BuildCache cache) {
    boolean lacks(Recipe recipe) {
        return Files.exists(pom(recipe)) && !Files.exists(cache.part(part(recipe)));
    }

    void fetch(Recipe recipe, Progress progress) {
        if (!lacks(recipe)) {
            return;
        }
        var draft = cache.draft(part(recipe));
        try (var step = new LoggedStep(programs, cache, progress, recipe, "jars", "fetching jars")) {
            step.run(Invocation.of(
                    "mvn",
                    "--batch-mode",
                    "--strict-checksums",
                    "--file=" + pom(recipe),
                    "org.apache.maven.plugins:maven-dependency-plugin:3.10.0:copy-dependencies",
                    "-DoutputDirectory=" + draft));
        }
        cache.keep(draft, part(recipe));
    }

    void link(Recipe recipe, Path folder) throws IOException {
        if (Files.exists(pom(recipe))) {
            BuildCache.linkAll(cache.part(part(recipe)), folder);
        }
    }

    private static Path pom(Recipe recipe) {
        return recipe.folder().resolve("pom.xml");
    }

    private static String part(Recipe recipe) {
        return recipe.name() + ".jars-" + recipe.hash();
    }
}
