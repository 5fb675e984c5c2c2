package aeterna.chaos.status;

import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.format.TextStyle;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Zone;
import aeterna.chaos.model.testbed.Machine;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a snapshot: the components and whether each is steady, then zones × nodes × pods.
 *
 * @param columns how wide a line may be
 * @param colours whether to use them
 */
public record StatusRenderer(int columns, boolean colours) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

    /** Between zones that stand side by side. */
    private static final int GUTTER = 3;

    public List<String> of(StatusSnapshot snapshot) {
        var lines = new ArrayList<StyledLine>();
        lines.add(head(snapshot));
        trouble("Docker", snapshot.machines()).ifPresent(lines::add);
        trouble("the API server", snapshot.nodes().trouble().isEmpty() ? snapshot.pods() : snapshot.nodes())
                .ifPresent(lines::add);
        lines.add(StyledLine.of(""));
        lines.addAll(components(snapshot));
        lines.addAll(beside(zones(snapshot)));
        return render(lines);
    }

    /** Renders changes with their times. */
    public List<String> of(List<StatusChanges.StatusChange> changes) {
        return render(changes.stream()
                .map(change -> StyledLine.of("  " + TIME.format(change.at()) + "  ", TextStyle.FAINT)
                        .plus(change.subject() + ": ", TextStyle.PLAIN)
                        .plus(change.before() + " → ", TextStyle.FAINT)
                        .plus(change.now(), change.good() ? TextStyle.GOOD : TextStyle.WARNING))
                .toList());
    }

    private List<String> render(List<StyledLine> lines) {
        return lines.stream().map(line -> line.cut(columns).render(colours)).toList();
    }

    private static StyledLine head(StatusSnapshot snapshot) {
        return StyledLine.of("testbed " + snapshot.testbed(), TextStyle.BOLD)
                .plus(
                        "  " + snapshot.provider() + ", "
                                + snapshot.topology().name()
                                + snapshot.profile()
                                        .map(name -> ", profile " + name)
                                        .orElse("") + "  "
                                + TIME.format(snapshot.at()),
                        TextStyle.FAINT);
    }

    /** The first line of why something could not be seen. */
    private static Optional<StyledLine> trouble(String who, LastValue<?> lastValue) {
        if (lastValue.trouble().isEmpty()) {
            return lastValue.value().isPresent()
                    ? Optional.empty()
                    : Optional.of(StyledLine.of(who + ": no data yet", TextStyle.FAINT));
        }
        var stale = lastValue.value().isPresent() ? "; showing the last known state" : "";
        return Optional.of(StyledLine.of(who + ": " + lastValue.trouble() + stale, TextStyle.BAD));
    }

    private static List<StyledLine> components(StatusSnapshot snapshot) {
        if (snapshot.parts().isEmpty()) {
            return List.of();
        }
        if (snapshot.pods().value().isPresent()
                && snapshot.stackPods().isEmpty()
                && snapshot.profile().isEmpty()) {
            return List.of(
                    StyledLine.of(
                            "no stack is deployed in the namespace " + snapshot.namespace() + "; ./chaos up deploys it",
                            TextStyle.WARNING),
                    StyledLine.of(""));
        }
        var lines = new ArrayList<StyledLine>();
        lines.add(StyledLine.of(row("component", "pods", "state"), TextStyle.FAINT));
        for (var component : snapshot.parts()) {
            lines.add(component(snapshot, component));
        }
        lines.add(StyledLine.of(""));
        return lines;
    }

    private static StyledLine component(StatusSnapshot snapshot, StatusSnapshot.ComponentStatus component) {
        var pods = snapshot.stackPods().stream()
                .filter(pod -> component.workloads().contains(pod.controller()))
                .toList();
        var ready =
                pods.stream().filter(pod -> pod.ready() && !pod.terminating()).count();
        var count = snapshot.pods().value().isPresent() ? ready + "/" + pods.size() : "?";
        var line = StyledLine.of(row(component.id(), count, ""));
        var steady = component.steady();
        if (!steady.trouble().isEmpty()) {
            return line.plus("unknown  ", TextStyle.WARNING).plus(steady.trouble(), TextStyle.PLAIN);
        }
        return steady.value()
                .map(look -> look.steady()
                        ? line.plus("steady   ", TextStyle.GOOD).plus(look.seen(), TextStyle.FAINT)
                        : line.plus("UNSTEADY ", TextStyle.BAD).plus(look.seen(), TextStyle.PLAIN))
                .orElse(line.plus("…", TextStyle.FAINT));
    }

    private static String row(String component, String pods, String state) {
        return "%-11s %-5s %s".formatted(component, pods, state);
    }

    /** One block for the control plane, one per zone, and one for unscheduled pods. */
    private static List<List<StyledLine>> zones(StatusSnapshot snapshot) {
        var names = Widths.of(snapshot);
        var blocks = new ArrayList<List<StyledLine>>();
        blocks.add(zone("control plane", List.of(snapshot.topology().controlPlane()), snapshot, names));
        for (Zone zone : snapshot.topology().zones()) {
            blocks.add(zone(zone.name(), snapshot.topology().nodesIn(zone), snapshot, names));
        }
        var known = snapshot.topology().nodes().stream().map(Node::name).toList();
        var unscheduled = snapshot.pods().value().orElse(List.of()).stream()
                .filter(pod -> !known.contains(pod.node()) && !pod.phase().equals("Succeeded"))
                .toList();
        if (!unscheduled.isEmpty()) {
            var block = new ArrayList<StyledLine>();
            block.add(StyledLine.of("not scheduled", TextStyle.BAD));
            unscheduled.forEach(pod -> block.add(pod(snapshot, pod, names)));
            block.add(StyledLine.of(""));
            blocks.add(block);
        }
        return blocks;
    }

    private static List<StyledLine> zone(String name, List<Node> nodes, StatusSnapshot snapshot, Widths widths) {
        var machines = snapshot.machines().value().orElse(List.of()).stream()
                .collect(Collectors.toMap(Machine::node, Function.identity()));
        var states = snapshot.nodes().value().orElse(List.of()).stream()
                .collect(Collectors.toMap(NodeStatus::name, Function.identity()));
        var block = new ArrayList<StyledLine>();
        block.add(StyledLine.of(name, TextStyle.BOLD));
        for (Node node : nodes) {
            block.add(node(node, machines, states));
            var others = 0;
            for (var pod : snapshot.pods().value().orElse(List.of()).stream()
                    .filter(pod ->
                            pod.node().equals(node.name()) && !pod.phase().equals("Succeeded"))
                    .sorted(Comparator.comparing(PodStatus::name))
                    .toList()) {
                if (pod.namespace().equals(snapshot.namespace()) || !pod.ready() || pod.terminating()) {
                    block.add(pod(snapshot, pod, widths));
                } else {
                    others++;
                }
            }
            if (others > 0) {
                block.add(StyledLine.of(
                        "    and " + others + (others == 1 ? " other pod" : " other pods"), TextStyle.FAINT));
            }
        }
        block.add(StyledLine.of(""));
        return block;
    }

    private static StyledLine node(Node node, Map<String, Machine> machines, Map<String, NodeStatus> states) {
        var line = StyledLine.of("  " + node.name());
        var machine = machines.get(node.name());
        if (machine == null) {
            line = line.plus("  machine ?", TextStyle.WARNING);
        } else {
            line = line.plus(
                    "  " + machine.power().name().toLowerCase(Locale.ROOT),
                    machine.power() == Machine.Power.ON ? TextStyle.FAINT : TextStyle.BAD);
            if (machine.network() == Machine.Network.CUT_OFF) {
                line = line.plus(", isolated", TextStyle.BAD);
            }
        }
        var state = states.get(node.name());
        if (state == null) {
            line = line.plus(", node ?", TextStyle.WARNING);
        } else {
            line = state.ready()
                    ? line.plus(", Ready", TextStyle.GOOD)
                    : line.plus(", NotReady (" + state.reason() + ")", TextStyle.BAD);
        }
        return machine == null ? line : line.plus("  " + machine.address(), TextStyle.FAINT);
    }

    private static StyledLine pod(StatusSnapshot snapshot, PodStatus pod, Widths widths) {
        var part = snapshot.partOf(pod).map(StatusSnapshot.ComponentStatus::id).orElse("");
        var role = snapshot.role(pod);
        var whole = pod.ready() && !pod.terminating();
        var leads = Stream.of("primary", "leader", "master").anyMatch(role::startsWith);
        var line = StyledLine.of(
                        "    " + (whole ? "● " : pod.terminating() ? "✕ " : "○ "),
                        whole ? TextStyle.GOOD : TextStyle.BAD)
                .plus(pod.name(), whole ? TextStyle.PLAIN : TextStyle.WARNING)
                .padded(6 + widths.name() + 2)
                .plus(part, TextStyle.FAINT)
                .padded(6 + widths.name() + 2 + widths.part() + 2)
                .plus(role, leads ? TextStyle.BOLD : TextStyle.PLAIN)
                .padded(6 + widths.name() + 2 + widths.part() + 2 + widths.role() + 2);
        if (pod.restarts() > 0) {
            line = line.plus(pod.restarts() + (pod.restarts() == 1 ? " restart  " : " restarts  "), TextStyle.WARNING);
        }
        return whole ? line : line.plus(StatusChanges.state(pod), TextStyle.BAD);
    }

    /** How wide the columns of pods are. */
    private record Widths(int name, int part, int role) {
        static Widths of(StatusSnapshot snapshot) {
            var pods = snapshot.stackPods();
            return new Widths(
                    widest(pods.stream().map(PodStatus::name)),
                    widest(snapshot.parts().stream().map(StatusSnapshot.ComponentStatus::id)),
                    widest(pods.stream().map(snapshot::role)));
        }

        private static int widest(Stream<String> texts) {
            return texts.mapToInt(String::length).max().orElse(0);
        }
    }

    /** Arranges the zones in as many columns as fit, with balanced heights. */
    private List<StyledLine> beside(List<List<StyledLine>> blocks) {
        int width = blocks.stream()
                .flatMap(List::stream)
                .mapToInt(StyledLine::length)
                .max()
                .orElse(0);
        int most = Math.max(1, (columns + GUTTER) / (width + GUTTER));
        int all = blocks.stream().mapToInt(List::size).sum();
        var filled = new ArrayList<List<StyledLine>>(List.of(new ArrayList<>()));
        for (var block : blocks) {
            var last = filled.getLast();
            // Start a new column if more than half of the block would exceed the balanced height.
            if (!last.isEmpty() && filled.size() < most && last.size() + block.size() / 2 > (all + most - 1) / most) {
                last = new ArrayList<>();
                filled.add(last);
            }
            last.addAll(block);
        }
        var lines = new ArrayList<StyledLine>();
        for (int row = 0; row < filled.stream().mapToInt(List::size).max().orElse(0); row++) {
            var line = StyledLine.of("");
            for (int column = 0; column < filled.size(); column++) {
                var piece = row < filled.get(column).size() ? filled.get(column).get(row) : StyledLine.of("");
                line = line.padded(column * (width + GUTTER)).plus(piece);
            }
            lines.add(line);
        }
        return lines;
    }
}
