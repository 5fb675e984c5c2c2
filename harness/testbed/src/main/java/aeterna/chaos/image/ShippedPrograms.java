package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.SystemPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.apache.commons.io.FileUtils;

/** The compiled programs in the package, which let it create a testbed without Go. */
public final class ShippedPrograms {
    private static final String RECIPE = "netops";

    /** Not part of a recipe's hash, so a package and a checkout give an image the same tag. */
    private static final String DIRECTORY = "bin";

    private ShippedPrograms() {}

    /** Compiles them for {@code ./chaos package}. The arguments are the directory of the recipes, and its copy for the jar. */
    public static void main(String[] arguments) throws IOException {
        var recipe = Recipes.read(Path.of(arguments[0])).get(RECIPE);
        var programs = new SystemPrograms(System.getenv().getOrDefault("PATH", ""));
        try {
            write(recipe, GoCompiler.forHost(programs, System.getenv()), Path.of(arguments[1], RECIPE));
        } catch (Problem failed) {
            System.err.println(failed.getMessage() + ". " + failed.remedy());
            System.exit(2);
        }
    }

    static void write(Recipe recipe, GoCompiler compiler, Path copyOfRecipe) throws IOException {
        FileUtils.deleteDirectory(copyOfRecipe.resolve(DIRECTORY).toFile());
        for (var platform : Platform.ENGINES) {
            copy(
                    compiler.targeting(platform).program(recipe, Progress.none()),
                    copyOfRecipe.resolve(
                            recipe.folder().relativize(file(recipe, recipe.go().get(0), platform))));
        }
    }

    /** Whether these are the recipes of a package. */
    public static boolean areIn(Recipes recipes) {
        return recipes.names().stream()
                .filter(RECIPE::equals)
                .map(recipes::get)
                .anyMatch(recipe -> Platform.ENGINES.stream()
                        .allMatch(platform ->
                                Files.exists(file(recipe, recipe.go().get(0), platform))));
    }

    /** The name has the hash of the sources, so a program that an earlier build left behind is never used. */
    static Path file(Recipe recipe, GoBinary binary, Platform platform) {
        return recipe.folder().resolve(DIRECTORY).resolve(GoCompiler.sourceId(recipe, binary) + "-" + platform);
    }

    /** Also makes the copy executable, because jars do not store file modes. */
    static void copy(Path program, Path to) {
        try {
            Files.createDirectories(to.getParent());
            Files.setPosixFilePermissions(Files.copy(program, to), PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException failed) {
            throw new Problem(
                    "cannot copy " + program + " to " + to + ": " + failed,
                    "Check that the disk is writable and not full.",
                    failed);
        }
    }
}
