package aeterna.chaos.cli.help;

import aeterna.chaos.cli.help.GroupedOptions.OptionSection;
import aeterna.chaos.format.TextLayout;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;

/** Lays the help out: a short synopsis, the description, the examples, the commands, and the options by group. */
public final class HelpLayout {
    private HelpLayout() {}

    /** Applies the short layout to a command and to the subcommands that it has now. It only names the advanced options. */
    public static void applyTo(CommandLine root) {
        apply(root, false);
    }

    /** Applies the layout that describes every option. */
    public static void applyFullTo(CommandLine root) {
        apply(root, true);
    }

    private static void apply(CommandLine root, boolean full) {
        var sections = new LinkedHashMap<String, IHelpSectionRenderer>();
        sections.put("synopsis", help -> help.synopsisHeading() + help.abbreviatedSynopsis());
        sections.put("description", Help::description);
        sections.put("examples", HelpLayout::examples);
        sections.put("commands", HelpLayout::commands);
        sections.put("arguments", help -> section("Arguments", help.parameterList()));
        sections.put("options", help -> options(help, full));
        sections.put("advanced", help -> full ? "" : advancedOptions(help));
        sections.put("footer", Help::footer);
        root.setHelpSectionKeys(List.copyOf(sections.keySet())).setHelpSectionMap(sections);
    }

    /** Never wrapped, so that a command can be copied. */
    private static String examples(Help help) {
        var name = help.commandSpec().qualifiedName();
        return section(
                "Examples",
                declared(help, Example.class).stream()
                        .map(example ->
                                "  # %s%n  %s%n".formatted(example.does(), (name + " " + example.with()).strip()))
                        .collect(Collectors.joining()));
    }

    private static String commands(Help help) {
        return commands(
                        help,
                        "Commands",
                        command -> !has(command, Advanced.class) && !has(command, ForMaintainers.class))
                + commands(help, "Advanced commands", command -> has(command, Advanced.class))
                + commands(
                        help, "Commands for maintainers of the harness", command -> has(command, ForMaintainers.class));
    }

    private static String commands(Help help, String title, Predicate<Help> belongs) {
        Map<String, Help> listed = new LinkedHashMap<>(help.subcommands());
        listed.values().removeIf(belongs.negate());
        return section(title, help.commandList(listed));
    }

    private static String options(Help help, boolean full) {
        var groups = groups(help);
        var others = new ArrayList<>(help.commandSpec().options());
        var text = new StringBuilder();
        for (var group : groups) {
            var all = named(
                    help,
                    Stream.concat(group.options().stream(), group.advanced().stream())
                            .toList());
            others.removeAll(all);
            text.append(section(group.title(), table(help, full ? all : named(help, group.options()))));
        }
        others.sort(Help.createShortOptionNameComparator());
        return text + section(groups.isEmpty() ? "Options" : "Other options", table(help, others));
    }

    private static String advancedOptions(Help help) {
        var names = groups(help).stream()
                .flatMap(group -> named(help, group.advanced()).stream())
                .map(OptionSpec::longestName)
                .collect(Collectors.joining(", "));
        if (names.isEmpty()) {
            return "";
        }
        var spec = help.commandSpec();
        var fullHelp = spec.root().name() + " help --all"
                + spec.qualifiedName().substring(spec.root().name().length());
        var lines = new TextLayout(spec.usageMessage().width() - 2, false).paragraph(names).stream();
        return section(
                "Advanced options, which " + fullHelp + " describes",
                lines.map("  %s%n"::formatted).collect(Collectors.joining()));
    }

    private static List<OptionSection> groups(Help help) {
        if (help.commandSpec().userObject() instanceof GroupedOptions command) {
            return command.sections();
        }
        return declared(help, OptionGroup.class).stream()
                .map(group -> new OptionSection(
                        group.title(),
                        List.of(StringUtils.split(group.options())),
                        List.of(StringUtils.split(group.advanced()))))
                .toList();
    }

    private static List<OptionSpec> named(Help help, List<String> names) {
        return names.stream()
                .map(name -> Objects.requireNonNull(help.commandSpec().findOption(name), name))
                .toList();
    }

    /** All groups have the same columns. */
    private static String table(Help help, List<OptionSpec> options) {
        var layout = help.createDefaultLayout();
        layout.addOptions(options, help.parameterLabelRenderer());
        return layout.toString();
    }

    private static String section(String title, String body) {
        return body.isEmpty() ? "" : "%n%s:%n%s".formatted(title, body);
    }

    private static boolean has(Help command, Class<? extends Annotation> type) {
        return !declared(command, type).isEmpty();
    }

    private static <T extends Annotation> List<T> declared(Help help, Class<T> type) {
        return List.of(help.commandSpec().userObject().getClass().getAnnotationsByType(type));
    }
}
