package aeterna.chaos.image;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The build definition of one image.
 *
 * @param name its directory's name
 * @param folder where its files are
 * @param about what it is for, in a line
 * @param real the upstream image that it replaces, if any
 * @param from the recipe whose image it starts from
 * @param debootstrap the Debian tree it consists of; where that cannot be built, the Dockerfile starts from {@code real}
 * @param go the programs compiled for it
 * @param files the files to copy from its Go modules
 * @param version the tag's prefix, for programs that parse the tag; empty for none
 * @param harness the part of this program that runs in it, if one does
 * @param wheels the Python packages fetched for it, as pip's requirements
 * @param conda the conda-forge packages fetched for it
 * @param expected how long its steps usually take when nothing of them is cached
 * @param hash 12 hexadecimal digits that change when any of its files, or the image it starts from, changes
 */
public record Recipe(
        String name,
        Path folder,
        String about,
        Optional<String> real,
        Optional<String> from,
        Optional<Debootstrap> debootstrap,
        List<GoBinary> go,
        List<ModuleFile> files,
        Optional<String> version,
        Optional<ProgramPart> harness,
        List<String> wheels,
        List<CondaPackage> conda,
        Map<String, Duration> expected,
        String hash) {
    /** The repository prefix of the project's images. */
    public static final String REPOSITORY = "aeterna-chaos";

    /** The label that every image of the project carries, with the recipe's name. */
    public static final String LABEL = "aeterna.chaos/recipe";

    private static final Duration DOCKER_BUILD = Duration.ofSeconds(20);

    public Recipe {
        go = List.copyOf(go);
        files = List.copyOf(files);
        wheels = List.copyOf(wheels);
        conda = List.copyOf(conda);
        expected = Map.copyOf(expected);
    }

    /** The offline image's reference, which changes with the recipe. */
    public String tag() {
        return REPOSITORY + "/" + name + ":"
                + version.map(begins -> begins + "-").orElse("") + hash;
    }

    Duration expected(String step) {
        return expected.getOrDefault(step, step.equals("docker") ? DOCKER_BUILD : Duration.ZERO);
    }
}
