package aeterna.chaos.image;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Which flavour of images is used. */
public enum ImageMode {
    /** The upstream image if it is present or can be pulled; otherwise a local build. */
    AUTO,
    /** Upstream images only; a missing one is a problem. */
    REAL,
    /** Local builds only. */
    OFFLINE,
    /** Our node image, for a machine on which upstream's fails. All other images are chosen as by {@link #AUTO}. */
    LOCAL_NODE,
    /** As {@link #AUTO}, but nothing is pulled. */
    NO_PULL;

    /** The mode that applies to one recipe or component; never {@link #LOCAL_NODE} or {@link #NO_PULL}. */
    public ImageMode forImage(String name) {
        if (this != LOCAL_NODE) {
            return this == NO_PULL ? AUTO : this;
        }
        return List.of("node", "kind-node").contains(name) ? OFFLINE : AUTO;
    }

    /** The mode of that name, as in {@code -Dchaos.images=auto}. */
    public static ImageMode of(String name) {
        return Arrays.stream(values())
                .filter(mode -> mode.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "unknown image mode '" + name + "'",
                        Nearest.remedy(
                                name,
                                Arrays.stream(values()).map(ImageMode::toString).toList())));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
