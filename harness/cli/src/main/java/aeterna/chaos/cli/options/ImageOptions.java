package aeterna.chaos.cli.options;

import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.Problem;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The options of every command that needs images; used as a picocli mixin. */
public final class ImageOptions {
    @Option(
            names = "--image-source",
            paramLabel = "MODE",
            converter = ModeConverter.class,
            description =
                    "Where images come from: real (upstream images), offline (locally built images), auto (upstream if available,"
                            + " otherwise local), local-node (auto, with the locally built node image) or no-pull (auto, without any pull)."
                            + " Default: auto.")
    private ImageMode mode;

    @Option(names = "--images", paramLabel = "MODE", converter = ModeConverter.class, hidden = true)
    private ImageMode releasedName;

    /** The option's value, or else that of the property {@code chaos.images}. */
    public ImageMode mode() {
        if (mode != null && releasedName != null && mode != releasedName) {
            throw new Problem(
                    "--image-source " + mode + " contradicts --images " + releasedName,
                    "They are two names for one option. Remove --images.");
        }
        return Optional.ofNullable(mode == null ? releasedName : mode)
                .orElseGet(() -> ImageMode.of(System.getProperty("chaos.images", ImageMode.AUTO.toString())));
    }

    /** Parses an image mode. */
    static final class ModeConverter implements ITypeConverter<ImageMode> {
        @Override
        public ImageMode convert(String name) {
            return ImageMode.of(name);
        }
    }
}
