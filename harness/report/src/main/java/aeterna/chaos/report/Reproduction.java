package aeterna.chaos.report;

import aeterna.chaos.format.Shell;
import aeterna.chaos.format.SuggestedCommands;
import aeterna.chaos.model.Setting;
import java.util.stream.Collectors;

/** The command that runs an experiment again. */
public final class Reproduction {

    // The defaults of a run's options: a command need not name them.
    private static final String TOPOLOGY = "three-zones";
    private static final String TIMERS = "stock";
    private static final String PROVIDER = "k3s";

    /** These experiments are selected with {@code --faults}, unlike scenarios. */
    private static final String FAULTS = "EveryFault.";

    private Reproduction() {}

    /** The command that runs this one experiment again, as it was. */
    public static String command(Setting setting) {
        if (!setting.buildCommand().isEmpty()) {
            return setting.buildCommand() + " -Dchaos.seed=" + setting.seed();
        }
        var commands = SuggestedCommands.ofRun(setting);
        // The stored name of a topology file is not a path from the user's directory.
        return commands.complete(again(setting, commands.given("--topology").orElse(setting.topology())));
    }

    /** The same command, which also tries the fix. */
    static String tryingFix(Setting setting) {
        return command(setting) + (setting.buildCommand().isEmpty() ? " --try-fix" : " -Dchaos.tryFix=true");
    }

    private static String again(Setting setting, String topology) {
        var conditions = setting.conditions();
        var custom = !conditions.stackFile().isEmpty();
        var command = "./chaos run "
                + (setting.scenario().startsWith(FAULTS)
                                && conditions.experimentsFile().isEmpty()
                        ? "--faults "
                        : "") + Shell.quote(experiment(setting)) + option("stack", conditions.stackFile(), "")
                + option("experiments", conditions.experimentsFile(), "") + reference(setting) + " --seed "
                + setting.seed();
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

    /** Only the setting of an upgrade has these options. */
    private static String reference(Setting setting) {
        return setting.options().stream()
                .filter(option -> option.matches("(?s)--(against.*|upgrade=.*)"))
                .map(option -> option.split("=", 2))
                .map(option -> " " + option[0] + " " + Shell.quote(option[1]))
                .collect(Collectors.joining());
    }

    /** The argument that selects the experiment. */
    static String experiment(Setting setting) {
        var scenario = setting.scenario();
        // A custom stack's name is its profile, and the first part of the names of its experiments.
        var stack = setting.profile() + ".";
        if (setting.conditions().stackFile().isEmpty()
                && !setting.conditions().experimentsFile().isEmpty()) {
            return scenario.substring(scenario.indexOf('.') + 1);
        }
        if (!setting.conditions().stackFile().isEmpty() && scenario.startsWith(stack)) {
            return scenario.substring(stack.length());
        }
        return scenario.startsWith(FAULTS) ? scenario.substring(FAULTS.length()) : scenario;
    }

    private static String option(String name, String value, String usual) {
        return value.isEmpty() || value.equals(usual) ? "" : " --" + name + " " + Shell.quote(value);
    }
}
