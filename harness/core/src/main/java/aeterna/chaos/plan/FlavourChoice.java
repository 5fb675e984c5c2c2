package aeterna.chaos.plan;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The user's choice of upstream images or substitutes for a stack's components.
 *
 * @param flavours {@code real}, {@code offline} or {@code auto}, by component; the image mode decides for the others
 * @param images replacements for the pinned upstream images, by name
 * @param operators URLs or files that replace the operators' manifests, by component
 * @param chart the release to install in place of the application's manifests
 */
public record FlavourChoice(
        Map<String, String> flavours,
        Map<String, String> images,
        Map<String, String> operators,
        Optional<ReleaseChart> chart) {
    public FlavourChoice {
        flavours = Map.copyOf(flavours);
        images = Map.copyOf(images);
        operators = Map.copyOf(operators);
    }

    public FlavourChoice(Map<String, String> flavours, Map<String, String> images, Map<String, String> operators) {
        this(flavours, images, operators, Optional.empty());
    }

    /** Leaves every choice to the image mode. */
    public static FlavourChoice none() {
        return new FlavourChoice(Map.of(), Map.of(), Map.of());
    }

    /** A copy with further choices, which take precedence. */
    public FlavourChoice with(FlavourChoice more) {
        return new FlavourChoice(
                both(flavours, more.flavours),
                both(images, more.images),
                both(operators, more.operators),
                more.chart.or(() -> chart));
    }

    private static Map<String, String> both(Map<String, String> one, Map<String, String> other) {
        var both = new TreeMap<>(one);
        both.putAll(other);
        return both;
    }

    /** What the options choose, without a chart. */
    public static FlavourChoice of(RunOptions options) {
        return new FlavourChoice(
                options.pairs(RunOption.FLAVOR), options.pairs(RunOption.IMAGE), options.pairs(RunOption.OPERATOR));
    }
}
