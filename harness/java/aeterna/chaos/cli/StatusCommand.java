package aeterna.chaos.cli;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.console.Console;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Image;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.RealFlavours;
import aeterna.chaos.status.StatusChanges;
import aeterna.chaos.status.StatusCollector;
import aeterna.chaos.status.StatusRenderer;
import aeterna.chaos.status.StatusSnapshot;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.wiring.StackRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows zones, nodes, pods and who leads, once or live. */
@Command(
        name = "status",
        description = "Show the testbed's zones, nodes and pods, who leads, and whether each component is steady.",
        footer = {"", "It also works while things are broken: what does not answer is named and shown as last seen."})
final class StatusCommand implements Runnable {
    /** Longer than every answer takes, and longer than the timeout of those that do not come. */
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

    @Option(
            names = {"-w", "--watch"},
            description = "Go on until Ctrl-C: on a terminal drawn anew every second, elsewhere a line per change.")
    private boolean watch;

    StatusCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public void run() {
        var time = Timekeeper.system();
        try (var testbed = options.testbed(options.finder(cliContext))) {
            var statusCollector = new StatusCollector(testbed, AeternaStack.DEFINITION, stack(testbed, time), time);
            statusCollector.look();
            time.eventually(ONE_LOOK, statusCollector::complete);
            var statusSnapshot = statusCollector.picture();
            if (watch) {
                watch(statusCollector, statusSnapshot, testbed, time);
            } else {
                print(new StatusRenderer(width(), cliContext.console().colours()).of(statusSnapshot));
                print(damage(testbed));
                print(flavours(testbed, time));
                print(List.of("kubeconfig: " + testbed.kubeconfig()));
            }
        }
    }

    /** On a terminal its width; elsewhere lines are not cut. */
    private int width() {
        Console console = cliContext.console();
        return console.terminal() ? console.columns() : Integer.MAX_VALUE;
    }

    /** Empty when the testbed was made to a topology that does not let the stack be reached. */
    private Optional<AeternaStack> stack(Testbed testbed, Timekeeper time) {
        try {
            return Optional.of(options.harness(cliContext)
                    .stack(testbed, profile(testbed, time), upstream(testbed, time), cliContext.clock()));
        } catch (Problem unreachable) {
            print(List.of("the stack cannot be looked at: " + unreachable.getMessage()));
            return Optional.empty();
        }
    }

    private static List<String> flavours(Testbed testbed, Timekeeper time) {
        var upstream = new TreeSet<>(
                upstream(testbed, time).values().stream().map(Image::reference).toList());
        return List.of(
                "upstream's software: " + (upstream.isEmpty() ? "none, all is ours" : String.join(", ", upstream)));
    }

    /** Upstream's components answer otherwise than ours do. */
    private static Map<String, Image> upstream(Testbed testbed, Timekeeper time) {
        try {
            return time
                    .within(ONE_LOOK.dividedBy(2), () -> AeternaStack.DEFINITION.deployedUpstream(testbed.cluster()))
                    .stream()
                    .map(id -> new Image(RealFlavours.PREFIX + id, Image.Flavour.REAL, id))
                    .collect(Collectors.toMap(Image::name, Function.identity()));
        } catch (Exception unknown) {
            return Map.of();
        }
    }

    /** The profile that the stack was deployed with, which says what steady means; the usual one while the cluster does not answer. */
    private Profile profile(Testbed testbed, Timekeeper time) {
        var folder = cliContext.home().resolve("stack");
        try {
            return Profile.read(
                            folder,
                            time.within(
                                            ONE_LOOK.dividedBy(2),
                                            () -> AeternaStack.DEFINITION.deployedProfile(testbed.cluster()))
                                    .orElse(StackRequest.PROFILE))
                    .without(time.within(
                            ONE_LOOK.dividedBy(2), () -> AeternaStack.DEFINITION.leftOut(testbed.cluster())));
        } catch (Exception unknown) {
            return Profile.read(folder, StackRequest.PROFILE);
        }
    }

    private List<String> damage(Testbed testbed) {
        var lines = new ArrayList<String>();
        var harness = options.harness(cliContext);
        harness.watcherLog().lines().forEach(line -> lines.add("watcher: " + line));
        harness.journal(cliContext.clock(), Watcher.none())
                .open(testbed.name())
                .forEach(announced -> lines.add("broken, or may be: " + announced.fault() + " (announced "
                        + announced.wallTime() + "); unless a run is at work, ./chaos heal undoes it"));
        return lines;
    }

    private void print(List<String> lines) {
        lines.forEach(cliContext.console().out()::println);
    }

    private void watch(StatusCollector statusCollector, StatusSnapshot first, Testbed testbed, Timekeeper time) {
        var terminal = cliContext.console().terminal();
        var statusRenderer = new StatusRenderer(width(), cliContext.console().colours());
        Deque<StatusChanges.StatusChange> lately = new ArrayDeque<>();
        if (terminal) {
            cliContext.console().out().print(CLEAR_ALL);
        } else {
            print(statusRenderer.of(first));
        }
        for (StatusSnapshot before = first; ; ) {
            if (terminal) {
                redraw(statusRenderer.of(before), statusRenderer.of(List.copyOf(lately)), damage(testbed));
            }
            statusCollector.look();
            pause(time);
            var now = statusCollector.picture();
            var statusChanges = StatusChanges.between(before, now);
            statusChanges.forEach(lately::addLast);
            while (lately.size() > CHANGES) {
                lately.removeFirst();
            }
            if (!terminal) {
                statusChanges.forEach(statusChange -> cliContext.console().out().println(statusChange));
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
    private void redraw(List<String> picture, List<String> changes, List<String> damage) {
        var lines = new ArrayList<>(picture);
        lines.addAll(damage);
        if (!changes.isEmpty()) {
            lines.add("lately:");
            lines.addAll(changes);
        }
        int room = cliContext.console().rows() - 1;
        if (lines.size() > room) {
            // The latest changes and the components matter more than the last zone.
            int tail = changes.isEmpty() ? 0 : changes.size() + 1;
            int head = Math.max(0, room - tail - 1);
            var shown = new ArrayList<>(lines.subList(0, head));
            shown.add("… " + (lines.size() - head - tail) + " more lines: make the terminal higher or wider");
            shown.addAll(lines.subList(lines.size() - tail, lines.size()));
            lines = shown;
        }
        var text = new StringBuilder(HOME);
        lines.forEach(line -> text.append(line).append(CLEAR_REST_OF_LINE).append('\n'));
        cliContext.console().out().print(text.append(CLEAR_BELOW));
        cliContext.console().out().flush();
    }
}
