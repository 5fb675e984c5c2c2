package aeterna.chaos.report;

import aeterna.chaos.attribution.Attribution;
import aeterna.chaos.attribution.NodeDetection;
import aeterna.chaos.format.Html;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Shell;
import aeterna.chaos.model.SuggestedCommands;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How an experiment ended, in one line. */
public final class VerdictLine {
    private static final int REASONS = 4;
    private static final int REASON = 320;

    // The defaults of a run's options: a command need not name them.
    private static final String TOPOLOGY = "three-zones";
    private static final String TIMERS = "tuned";
    private static final String PROVIDER = "k3s";

    /** These experiments are selected with {@code --faults}, unlike scenarios. */
    private static final String FAULTS = "EveryFault.";

    private VerdictLine() {}

    /**
     * The verdict's reason. For each broken promise it gives the limit, the measurement and the dominant stage and timers. For HELD it
     * gives the first measurement.
     */
    public static String because(History history) {
        var judged = history.judged();
        var telling = history.all(Finding.class)
                .filter(finding -> finding.verdict() == judged.verdict())
                .filter(finding -> finding.verdict() == Verdict.BROKEN
                        || finding.measured().isPresent())
                .limit(judged.verdict() == Verdict.HELD ? 1 : REASONS)
                .map(finding -> finding.verdict() == Verdict.BROKEN ? broken(history, finding) : finding.because())
                .toList();
        var sentences = Stream.concat(
                        (judged.verdict() == Verdict.VOID || telling.isEmpty() ? List.of(judged.because()) : telling)
                                .stream().map(because -> sentence(Html.shorten(because, REASON))),
                        NodeDetection.advice(history).stream())
                .collect(Collectors.joining(" "));
        var commands = SuggestedCommands.ofRun(history.began().setting());
        return commands.complete(VerdictConditions.withNotes(sentences, history));
    }

    private static String broken(History history, Finding finding) {
        var because = finding.because();
        var said = because.contains("promised") ? because : finding.statement();
        var stages = finding.outages().stream()
                .sorted(Comparator.comparing(Outage::measured).reversed())
                .flatMap(outage -> Attribution.of(history, outage).stream())
                .map(Attribution::toString)
                .toList();
        return stages.isEmpty() || stages.stream().anyMatch(said::contains) ? said : said + "; " + stages.get(0);
    }

    /** With a capital letter and one full stop; some texts end with one already. */
    private static String sentence(String words) {
        var end = words.endsWith(".") ? "" : ".";
        return words.isEmpty() ? "" : words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1) + end;
    }

    /** The findings, then each promise that has none because the run ended before it was judged. */
    public static List<Finding> findings(History history) {
        var findings = history.all(Finding.class).toList();
        var judged = findings.stream().map(Finding::promise).collect(Collectors.toSet());
        var unjudged = history.began().promises().stream()
                .filter(promise -> !judged.contains(promise))
                .map(promise -> new Finding(
                        promise,
                        Verdict.VOID,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ZERO,
                        "not evaluated",
                        List.of()));
        return Stream.concat(findings.stream(), unjudged).toList();
    }

    /** The command that runs this one experiment again, as it was. */
    public static String again(Setting setting) {
        var commands = SuggestedCommands.ofRun(setting);
        // The stored name of a topology file is not a path from the user's directory.
        return commands.complete(again(setting, commands.given("--topology").orElse(setting.topology())));
    }

    private static String again(Setting setting, String topology) {
        var conditions = setting.conditions();
        var custom = !conditions.stackFile().isEmpty();
        var command = "./chaos run " + experiment(setting) + option("stack", conditions.stackFile(), "")
                + option("experiments", conditions.experimentsFile(), "") + " --seed " + setting.seed();
        if (!conditions.context().isEmpty()) {
            // Pasting the command must not inject a fault without the conditions that guarded the first run.
            return command
                    + option("context", conditions.context(), "")
                    + option("probe-image", conditions.probeImage(), "")
                    + (conditions.stopConditions() || conditions.probeImage().isEmpty()
                            ? " # dry run: add your --stop-when options and --yes"
                            : " --yes");
        }
        // A profile may have its own default topology and timers.
        return command
                + (custom ? "" : option("profile", setting.profile(), ""))
                + option("topology", topology, custom ? TOPOLOGY : "")
                + option("timers", conditions.nodeTimers(), custom ? TIMERS : "")
                + option("provider", setting.provider(), PROVIDER);
    }

    private static String experiment(Setting setting) {
        var scenario = setting.scenario();
        // A custom stack's name is its profile, and the first part of the names of its experiments.
        var stack = setting.profile() + ".";
        if (setting.conditions().stackFile().isEmpty()
                && !setting.conditions().experimentsFile().isEmpty()) {
            return Shell.quote(scenario.substring(scenario.indexOf('.') + 1));
        }
        if (!setting.conditions().stackFile().isEmpty() && scenario.startsWith(stack)) {
            return Shell.quote(scenario.substring(stack.length()));
        }
        return scenario.startsWith(FAULTS)
                ? "--faults " + Shell.quote(scenario.substring(FAULTS.length()))
                : Shell.quote(scenario);
    }

    private static String option(String name, String value, String usual) {
        return value.isEmpty() || value.equals(usual) ? "" : " --" + name + " " + Shell.quote(value);
    }
}
