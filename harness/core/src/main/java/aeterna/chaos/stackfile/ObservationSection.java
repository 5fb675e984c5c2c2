package aeterna.chaos.stackfile;

import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.JudgeSettings;
import java.util.Set;

/** Reads {@code observation} of a stack file or an experiment. */
final class ObservationSection {
    static final Set<String> KEYS = Set.of(
            "timeout", "window", "errorBudget", "quiet", "baseline", "slowFactor", "slowMargin", "cpuExcuse", "lag");

    private ObservationSection() {}

    static JudgeSettings settings(Section section) {
        var defaults = JudgeSettings.DEFAULT;
        try {
            return new JudgeSettings(
                    section.read("window", ValueType.duration()).orElse(defaults.window()),
                    section.read("errorBudget", ValueType.percentage()).orElse(defaults.errorBudget()),
                    section.read("quiet", ValueType.duration()).orElse(defaults.quiet()),
                    section.read("baseline", ValueType.duration()).orElse(defaults.baseline()),
                    section.read("slowFactor", ValueType.integer(1, 1_000_000))
                            .map(Integer::doubleValue)
                            .orElse(defaults.slowFactor()),
                    section.read("slowMargin", ValueType.duration()).orElse(defaults.slowMargin()),
                    section.read("cpuExcuse", ValueType.percentage()).orElse(defaults.cpuExcuse()),
                    section.read("lag", ValueType.duration()).orElse(defaults.lag()));
        } catch (IllegalArgumentException outOfRange) {
            throw section.mapping()
                    .problem(outOfRange.getMessage(), "See docs/reference/stack-yaml.md for the valid range.");
        }
    }
}
