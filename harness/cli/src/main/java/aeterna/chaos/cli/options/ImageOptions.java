package aeterna.chaos.cli.options;

import aeterna.chaos.image.ImageMode;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The options of every command that needs images; used as a picocli mixin. */
public final class ImageOptions {
    @Option(
            names = "--images",
            paramLabel = "MODE",
            converter = ModeConverter.class,
            defaultValue = "${sys:chaos.images:-auto}",
            description =
                    "Image source: real (upstream images), offline (locally built images), auto (upstream if available,"
                            + " otherwise local), local-node (auto, with the locally built node image) or no-pull (auto, without any pull)."
                            + " Default: ${DEFAULT-VALUE}.")
    private ImageMode mode;

    public ImageMode mode() {
        return mode;
    }

    /** Parses an image mode. */
    static final class ModeConverter implements ITypeConverter<ImageMode> {
        @Override
        public ImageMode convert(String name) {
            return ImageMode.of(name);
        }
    }
}
