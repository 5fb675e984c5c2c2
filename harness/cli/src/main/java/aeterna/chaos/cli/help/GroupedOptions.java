package aeterna.chaos.cli.help;

import java.util.List;

/** A command that computes its sections, in place of {@link OptionGroup} annotations. */
public interface GroupedOptions {
    List<OptionSection> sections();

    /** As an {@link OptionGroup}. */
    record OptionSection(String title, List<String> options, List<String> advanced) {}
}
