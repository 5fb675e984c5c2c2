package aeterna.chaos.aeterna.plan.checks;

import java.util.Locale;
import java.util.Optional;

/**
 * One answered item of the checklist in Aeterna's HA requirements.
 *
 * @param text the item as the requirements word it
 * @param because the reason for the answer
 * @param scenario the scenario that answers it, if manifests cannot
 */
public record ChecklistItem(String text, Standing standing, String because, Optional<String> scenario) {
    /** The answer. */
    public enum Standing {
        /** The manifests meet the item. */
        MET,
        /** The manifests do not meet the item. */
        NOT_MET,
        /** Only an experiment on a running stack can answer it. */
        UNKNOWN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    static ChecklistItem known(String text, boolean met, String because) {
        return new ChecklistItem(text, met ? Standing.MET : Standing.NOT_MET, because, Optional.empty());
    }

    static ChecklistItem unknown(String text, String because, String scenario) {
        return new ChecklistItem(text, Standing.UNKNOWN, because, Optional.of(scenario));
    }

    /** As the terminal shows it. */
    @Override
    public String toString() {
        return "%-7s  %s: %s%s"
                .formatted(
                        standing,
                        text,
                        because,
                        scenario.map(name -> " (./chaos run " + name + ")").orElse(""));
    }
}
