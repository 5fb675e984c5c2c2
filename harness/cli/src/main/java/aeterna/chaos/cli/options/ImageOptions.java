package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.image.ImageMode;

/** The options of every command that needs images; used as a picocli mixin. */
public final class ImageOptions extends DeclaredOptions {
    public ImageOptions() {
        super(RunOption.IMAGE_SOURCE);
    }

    public ImageMode mode() {
        return ImageMode.of(values().text(RunOption.IMAGE_SOURCE));
    }
}
