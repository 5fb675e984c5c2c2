package aeterna.chaos.image;

import java.nio.file.Path;
import java.util.List;

/**
 * A program compiled from Go modules.
 *
 * @param module the module's directory, relative to the recipe's: one module may serve several recipes
 * @param pkg the package to compile, as {@code go build} takes it
 * @param output the binary's name
 * @param tags build tags, comma-separated; may be empty
 * @param ldflags flags for the linker; may be empty
 * @param conda prebuilt packages, which replace compilation if they are available
 */
record GoBinary(String module, String pkg, String output, String tags, String ldflags, List<CondaPackage> conda) {
    GoBinary {
        conda = List.copyOf(conda);
    }

    Path folder(Path recipe) {
        return recipe.resolve(module).normalize();
    }
}
