package aeterna.chaos.cli.audit;

import aeterna.chaos.audit.output.AuditFormat;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Refuses each option of {@code audit} that would have no effect on the rest of its command line. */
record AuditUsage(ParseResult parsed) {
    private static final List<String> EVERYWHERE = List.of("--format", "--debug");

    /** Checks everything that does not depend on the input. */
    void check() {
        for (var option : parsed.matchedOptions()) {
            // An unset shell variable must not select the default.
            if (option.originalStringValues().contains("") && option.arity().min() > 0) {
                throw new Problem(
                        option.longestName() + " has an empty value", "Specify a value, or remove the option.");
            }
        }
        var hasPaths = parsed.hasMatchedPositional(0);
        first("--rules", "--explain").ifPresent(view -> {
            if (hasPaths) {
                throw new Problem(view + " takes no path", "Remove the path, or remove " + view + " to audit it.");
            }
            parsed.matchedOptions().stream()
                    .map(OptionSpec::longestName)
                    .filter(option -> !option.equals(view) && !EVERYWHERE.contains(option))
                    .forEach(option -> refuse(option, "with " + view));
        });
        if (hasPaths && has("--context")) {
            throw new Problem("--context cannot be combined with paths", "Audit the cluster and the files separately.");
        }
        if (hasPaths || has("--context")) {
            refuse("--profile", hasPaths ? "with paths" : "with --context");
        }
        first("--checklist", "--floors", "--suggest")
                .ifPresent(view -> Stream.of("--fail-on", "--baseline", "--update-baseline", "--include-suppressed")
                        .forEach(option -> refuse(option, "with " + view)));
        if (parsed.matchedOptionValue("--format", AuditFormat.TEXT) != AuditFormat.SARIF) {
            refuse("--include-suppressed", "without --format sarif");
        }
        var floors = first("--floors", "--suggest");
        if (floors.isEmpty()) {
            refuse("--timers", "without --floors or --suggest");
        } else if (!has("--checklist")) {
            refuse("--topology", "with " + floors.get());
        }
        if (!has("--baseline")) {
            refuse("--update-baseline", "without --baseline FILE");
        } else if (has("--update-baseline")) {
            refuse("--fail-on", "with --update-baseline");
        }
    }

    /** Checks the options that depend on how many Helm charts the input has. */
    void check(int charts) {
        if (charts == 0 && !has("--context")) {
            refuse("--namespace", "without --context or a Helm chart");
        }
        if (charts == 0) {
            first("--kube-version", "--api-versions").ifPresent(option -> refuse(option, "without a Helm chart"));
        }
        first("--values", "--set").ifPresent(option -> {
            if (charts == 0) {
                refuse(option, "without a Helm chart");
            } else if (charts > 1) {
                throw new Problem(
                        option + " applies to one Helm chart, but the input has " + charts,
                        "Audit each chart separately.");
            }
        });
    }

    /** A stack file says what is rendered, and how. */
    void checkStackFile(String file, int paths) {
        if (paths > 1) {
            throw new Problem(
                    file + " is a stack file, which cannot be combined with other paths",
                    "Audit it alone, or leave it out.");
        }
        Stream.of(
                        "--values",
                        "--set",
                        "--namespace",
                        "--repo",
                        "--chart-version",
                        "--plain-http",
                        "--kube-version",
                        "--api-versions")
                .forEach(option -> refuse(option, "with a stack file"));
    }

    private Optional<String> first(String... options) {
        return Stream.of(options).filter(this::has).findFirst();
    }

    private boolean has(String option) {
        return parsed.hasMatchedOption(option);
    }

    private void refuse(String option, String when) {
        if (has(option)) {
            throw new Problem(option + " has no effect " + when, "Remove " + option + ", or see ./chaos audit --help.");
        }
    }
}
