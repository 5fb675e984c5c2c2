package aeterna.chaos.cli;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.CustomStackOption;
import aeterna.chaos.cli.options.TestbedOptions;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.console.Console;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.status.StatusChanges;
import aeterna.chaos.status.StatusCollector;
import aeterna.chaos.status.StatusRenderer;
import aeterna.chaos.status.StatusSnapshot;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows zones, nodes, pods and leaders, once or continuously. */
@Command(
        name = "status",
        description = "Show the testbed's zones, nodes and pods, and the stack's leaders and health.",
        footer = {
            "",
            "It also works during a fault: a part that does not respond is marked and shown in its last known state."
        })
@Example(does = "Watch your stack during a run", with = "--stack stack.yaml --watch")
final class StatusCommand implements Runnable {
    /** Longer than the timeout of any single request. */
    private static final Duration ONE_LOOK = Duration.ofSeconds(8);

    private static final Duration REDRAW = Duration.ofSeconds(1);
    private static final int CHANGES = 8;

    /** Moves to the upper left corner. */
    private static final String HOME = "\u001b[H";

    private static final String CLEAR_REST_OF_LINE = "\u001b[K";
    private static final String CLEAR_BELOW = "\u001b[J";
    private static final String CLEAR_ALL = "\u001b[2J";

    private final CliContext cliContext;

    @Mixin
    private TestbedOptions options;

    @Mixin
    private CustomStackOption own;

    @Option(
            names = {"-w", "--watch"},
            description =
                    "Keep running until Ctrl-C. Redraws a terminal every second; otherwise prints one line per change.")
    private boolean watch;

    StatusCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public void run() {
        var plan = plan();
        plan.validate();
        try (var testbed = options.testbed(options.finder(cliContext))) {
            show(plan, testbed, Timekeeper.system());
        }
    }

    StackPlan plan() {
        var custom = own.file().map(file -> new CustomRequest(StackFile.read(file), List.of()));
        return options.harness(cliContext).plan(FlavourChoice.none(), custom);
    }

    void show(StackPlan plan, Testbed testbed, Timekeeper time) {
        var stack = stack(plan, testbed, time);
        var collector = new StatusCollector(testbed, plan.namespace(), stack, time);
        collector.look();
        time.eventually(ONE_LOOK, collector::complete);
        var snapshot = collector.snapshot();
        if (watch) {
            watch(collector, snapshot, testbed, time);
        } else {
            print(new StatusRenderer(width(), cliContext.console().colours()).of(snapshot));
            print(damage(testbed));
            if (!own.isGiven()) {
                stack.map(StatusCommand::upstream).ifPresent(this::print);
            }
            print(List.of("kubeconfig: " + testbed.kubeconfig()));
        }
    }

    /** The terminal's width. Other output is not truncated. */
    private int width() {
        Console console = cliContext.console();
        return console.terminal() ? console.columns() : Integer.MAX_VALUE;
    }

    /** Empty if the stack cannot be reached, for example because the topology does not publish its ports. */
    private Optional<ComponentStack> stack(StackPlan plan, Testbed testbed, Timekeeper time) {
        try {
            return Optional.of(plan.deployedOn(testbed, time));
        } catch (RuntimeException unreachable) {
            print(List.of("cannot inspect the stack: " + Words.of(unreachable)));
            return Optional.empty();
        }
    }

    private static List<String> upstream(ComponentStack stack) {
        var upstream = new TreeSet<>(stack.settings().images().values().stream()
                .map(Image::reference)
                .toList());
        return List.of("upstream software: " + (upstream.isEmpty() ? "none" : String.join(", ", upstream)));
    }

    private List<String> damage(Testbed testbed) {
        var lines = new ArrayList<String>();
        var harness = options.harness(cliContext);
        harness.watcherLog().lines().forEach(line -> lines.add("watcher: " + line));
        harness.journal(cliContext.clock(), Watcher.none())
                .open(testbed.name())
                .forEach(announced -> lines.add("fault that may be active: " + announced.description()
                        + ". If no run is in progress, ./chaos heal rolls it back."));
        return lines;
    }

    private void print(List<String> lines) {
        lines.forEach(cliContext.out()::println);
    }

    private void watch(StatusCollector collector, StatusSnapshot first, Testbed testbed, Timekeeper time) {
        var terminal = cliContext.console().terminal();
        var renderer = new StatusRenderer(width(), cliContext.console().colours());
        Deque<StatusChanges.StatusChange> recent = new ArrayDeque<>();
        if (terminal) {
            cliContext.out().print(CLEAR_ALL);
        } else {
            print(renderer.of(first));
        }
        for (StatusSnapshot before = first; ; ) {
            if (terminal) {
                redraw(renderer.of(before), renderer.of(List.copyOf(recent)), damage(testbed));
            }
            collector.look();
            pause(time);
            var now = collector.snapshot();
            var changes = StatusChanges.between(before, now);
            changes.forEach(recent::addLast);
            while (recent.size() > CHANGES) {
                recent.removeFirst();
            }
            if (!terminal) {
                changes.forEach(change -> cliContext.out().println(change));
            }
            before = now;
        }
    }

    private static void pause(Timekeeper time) {
        try {
            time.pause(REDRAW);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }

    /** Overwrites line by line, so that nothing flickers; lines that do not fit on the terminal are counted. */
    private void redraw(List<String> snapshot, List<String> changes, List<String> damage) {
        var lines = new ArrayList<>(snapshot);
        lines.addAll(damage);
        if (!changes.isEmpty()) {
            lines.add("recent changes:");
            lines.addAll(changes);
        }
        int room = cliContext.console().rows() - 1;
        if (lines.size() > room) {
            // The latest changes and the components matter more than the last zone.
            int tail = changes.isEmpty() ? 0 : changes.size() + 1;
            int head = Math.max(0, room - tail - 1);
            var shown = new ArrayList<>(lines.subList(0, head));
            shown.add("… " + (lines.size() - head - tail) + " more lines: enlarge the terminal to see them");
            shown.addAll(lines.subList(lines.size() - tail, lines.size()));
            lines = shown;
        }
        var text = new StringBuilder(HOME);
        lines.forEach(line -> text.append(line).append(CLEAR_REST_OF_LINE).append('\n'));
        cliContext.out().print(text.append(CLEAR_BELOW));
        cliContext.out().flush();
    }
}
