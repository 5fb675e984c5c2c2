package aeterna.chaos.stackfile;

import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.fault.spec.TargetPick;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the targets of one experiment, and remembers where they are. */
final class TargetSection {
    private static final String FOLLOWER = "follower";
    private static final String PICK = "pick";
    private static final String NAMESPACE = "namespace";
    static final Set<String> KEYS = Set.copyOf(FaultForm.ANY_TARGET.keys());

    private final Set<String> groups;
    private final Map<TargetSpec, Yaml> places = new HashMap<>();
    private boolean inTurn;

    /** @param groups the names under {@code leaders} */
    TargetSection(Set<String> groups) {
        this.groups = groups;
    }

    Map<TargetSpec, Yaml> places() {
        return places;
    }

    /** The one target of a fault, whose keys stand beside its parameters. */
    TargetSpec single(Section fault, FaultForm form) {
        if (form == FaultForm.ANY_TARGET) {
            return anyLevel(fault, form, TargetPick.ONE);
        }

        var whole = form.whole();
        return target(fault, role(fault, form.roles()), form.level(), whole ? TargetPick.ALL : TargetPick.ONE, !whole);
    }

    /** The value of {@code from} or {@code to}. */
    TargetSpec side(Yaml value, FaultForm form) {
        return anyLevel(section(value), form, TargetPick.ALL);
    }

    private TargetSpec anyLevel(Section side, FaultForm form, TargetPick usual) {
        var key = role(side, form.roles());
        if (!key.endsWith("Of")) {
            return target(side, key, TargetLevel.POD, usual, form != FaultForm.DEPENDENCY);
        }
        for (var misplaced : List.of(PICK, NAMESPACE)) {
            refuse(side, misplaced, "beside '" + key + "'", "Move it into the value of '" + key + "'.");
        }
        var pods = section(side.get(key));
        return target(
                pods,
                role(pods, FaultForm.PODS.roles()),
                key.equals("nodeOf") ? TargetLevel.NODE : TargetLevel.ZONE,
                usual,
                true);
    }

    static Section section(Yaml value) {
        if (!value.isMapping()) {
            throw value.problem("a target is expected here", "Write it as a mapping, such as {workload: web}.");
        }
        return section(value, KEYS);
    }

    /** A mapping with these keys. The nearest key to {@code pod} is {@code node}, which would be a far wider fault. */
    static Section section(Yaml value, Set<String> keys) {
        value.keys().stream()
                .filter(key -> key.text().matches("pods?|podName") && !keys.contains(key.text()))
                .filter(key -> keys.contains("workload"))
                .forEach(key -> {
                    throw key.problem(
                            "unknown key '" + key.text() + "': a target cannot name a pod",
                            "Use workload: NAME, or label: KEY=VALUE. For one pod of a StatefulSet, use label: "
                                    + "statefulset.kubernetes.io/pod-name=NAME.");
                });
        return Section.of(value, keys);
    }

    private static String role(Section target, List<String> allowed) {
        var given = FaultForm.ANY_TARGET.roles().stream().filter(target::has).toList();
        var remedy = "Specify one of: " + String.join(", ", allowed) + ".";
        if (given.size() != 1) {
            throw target.mapping()
                    .problem(
                            given.isEmpty()
                                    ? "the target is missing"
                                    : "a target cannot have both '" + given.get(0) + "' and '" + given.get(1) + "'",
                            remedy);
        }
        if (!allowed.contains(given.get(0))) {
            throw target.get(given.get(0)).problem("'" + given.get(0) + "' is not a valid target here", remedy);
        }
        return given.get(0);
    }

    private TargetSpec target(Section section, String key, TargetLevel level, TargetPick usual, boolean picks) {
        var role = key.equals(FOLLOWER) ? TargetRole.FOLLOWERS : TargetRole.valueOf(key.toUpperCase(Locale.ROOT));
        var value = section.get(key);
        var single = role == TargetRole.LEADER || role.isPlace();
        if (single || key.equals(FOLLOWER)) {
            refuse(section, PICK, "with '" + key + "'", "Remove it, or choose a target with several pods.");
        } else if (!picks) {
            refuse(section, PICK, "here", "Remove it. This fault affects all pods of the target.");
        }
        if (role.ofGroup() || role.isPlace()) {
            refuse(section, NAMESPACE, "with '" + key + "'", "Remove it.");
        }
        // The plural means all of them, wherever it stands.
        var plural = role.ofGroup() ? TargetPick.ALL : usual;
        var pick = section.find(PICK)
                .map(this::pick)
                .orElse(key.equals(FOLLOWER) ? TargetPick.ONE : single ? TargetPick.ALL : plural);
        var target = new TargetSpec(
                role,
                name(role, value),
                section.find(NAMESPACE).map(name -> StackFileParser.name(name, StackFileParser.MAX_NAMESPACE)),
                role.isPlace() ? TargetLevel.valueOf(role.name()) : level,
                pick);
        places.putIfAbsent(target, value);
        return target;
    }

    private static void refuse(Section section, String key, String where, String remedy) {
        section.find(key).ifPresent(value -> {
            throw value.problem("'" + key + "' has no effect " + where, remedy);
        });
    }

    private String name(TargetRole role, Yaml value) {
        if (role == TargetRole.LABEL) {
            return LeaderSpec.selector(value);
        }
        var name = value.text();
        if (role.ofGroup() && !groups.contains(name)) {
            throw value.problem(
                    "'" + name + "' is not a group with a leader",
                    groups.isEmpty()
                            ? "Add it under 'leaders', such as db: {label: role=primary}."
                            : Nearest.remedy(name, groups));
        }
        if (!name.matches("[\\w.-]{1,253}")) {
            throw value.problem("invalid " + role + " name '" + name + "'", "Specify only the name.");
        }
        return name;
    }

    private TargetPick pick(Yaml value) {
        var text = value.text();
        if (text.equals("each")) {
            if (inTurn) {
                throw value.problem(
                        "only one target of an experiment can have 'pick: each'", "Split it into several experiments.");
            }
            inTurn = true;
        }
        if (text.matches("all|minority|majority|each")) {
            return new TargetPick(TargetPick.Kind.valueOf(text.toUpperCase(Locale.ROOT)), 0);
        }
        return Optional.of(text.equals("one") ? "1" : text)
                .filter(number -> number.matches("[1-9][0-9]{0,2}"))
                .map(number -> new TargetPick(TargetPick.Kind.COUNT, Integer.parseInt(number)))
                .orElseThrow(() -> value.problem(
                        "invalid pick '" + text + "'", "Use a number from 1 to 999, all, minority, majority or each."));
    }
}
