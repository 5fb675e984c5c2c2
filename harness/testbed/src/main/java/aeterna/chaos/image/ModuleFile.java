package aeterna.chaos.image;

/**
 * A file that comes with a Go module and belongs into an image, such as an operator's manifest.
 *
 * @param module the module's path, in the version that the go.mod of the recipe's first program pins
 * @param path where the file is in the module
 * @param output what it is called in the build context, under {@code files/}
 */
record ModuleFile(String module, String path, String output) {}
