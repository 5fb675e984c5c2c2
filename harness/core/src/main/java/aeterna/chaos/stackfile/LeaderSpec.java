package aeterna.chaos.stackfile;

import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A group of pods with one leader: an entry of {@code leaders} in a stack file.
 *
 * @param sign how the leader is identified
 * @param value labels or an annotation as {@code key=value}, the name of a Lease or a client, an address or a command
 * @param members the labels of all pods of the group; empty for the pods of the leader's workload
 * @param query present if the pods are asked
 * @param expect text that only the leader's response contains; empty if a response names the leader
 */
public record LeaderSpec(
        String name,
        Sign sign,
        String value,
        Yaml place,
        Optional<String> members,
        Optional<LeaderQuery> query,
        Optional<String> expect) {

    /** How the leader pod is identified. */
    public enum Sign {
        /** The pod has a label. */
        LABEL,
        /** The pod has an annotation. */
        ANNOTATION,
        /** The pod holds a Lease. */
        LEASE,
        /** The pod answers a PostgreSQL or Redis client. */
        CLIENT,
        /** The pods tell in response to a GET. */
        HTTP,
        /** The pods tell in the output of a command. */
        COMMAND;

        /** The key in the stack file. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final Set<String> KEYS = Stream.concat(
                    Arrays.stream(Sign.values()).map(Sign::toString), Stream.of("members", "expect"))
            .collect(Collectors.toUnmodifiableSet());

    /** The labels of a selector such as {@code app=db, role=primary}. */
    public static Map<String, String> labels(String selector) {
        var labels = new TreeMap<String, String>();
        for (var label : selector.split(",", -1)) {
            var parts = label.strip().split("=", 2);
            labels.put(parts[0], parts[1]);
        }
        return labels;
    }

    /** The text of a label selector; throws a problem if it is malformed or contradicts itself. */
    static String selector(Yaml value) {
        if (!value.isText()
                || !Arrays.stream(value.text().split(",", -1))
                        .allMatch(label -> label.strip().matches("[\\w./-]+=[\\w.-]*"))) {
            throw malformed("label", value);
        }
        var last = labels(value.text());
        for (var label : value.text().split(",", -1)) {
            var parts = label.strip().split("=", 2);
            if (!last.get(parts[0]).equals(parts[1])) {
                throw value.problem(
                        "the selector repeats the key '" + parts[0] + "', so no pod can match it",
                        "A pod must have all the labels. Keep one value, or use a label that the pods share.");
            }
        }
        return value.text();
    }

    private static Problem malformed(String key, Yaml value) {
        return value.problem(
                "invalid " + key + value.textAt().map(text -> " '" + text + "'").orElse(""),
                "Use key=value, such as role=primary.");
    }

    /** @param invalid whether a client has an error that is already reported */
    static LeaderSpec read(
            String name, Yaml entry, Optional<String> namespace, List<ClientSpec> clients, Predicate<String> invalid) {
        var leader = Section.of(entry, KEYS);
        var signs = Arrays.stream(Sign.values())
                .filter(sign -> leader.has(sign.toString()))
                .toList();
        if (signs.size() != 1) {
            throw entry.problem(
                    "the leader of '" + name + "' must be identified in exactly one way",
                    "Specify one of label, annotation, lease, client, http and command, such as label: role=primary.");
        }
        var sign = signs.get(0);
        var value = leader.get(sign.toString());
        if (sign == Sign.LABEL) {
            selector(value);
        }
        if (sign == Sign.ANNOTATION && !(value.isText() && value.text().matches("[^=\\s]+=\\S*"))) {
            throw malformed("annotation", value);
        }
        if (sign == Sign.CLIENT && !invalid.test(value.text())) {
            var client = clients.stream()
                    .filter(one -> one.name().equals(value.text()) && one.supports(Feature.NAMES_INSTANCE))
                    .findFirst()
                    .orElseThrow(
                            () -> value.problem(
                                    "'" + value.text() + "' is not a "
                                            + ClientSection.protocolsWith(Feature.NAMES_INSTANCE, " or ")
                                            + " client of this stack",
                                    "Specify such a client, or identify the leader by label, annotation, lease, http or command."));
            var needed = client.protocol().leaderKey();
            if (needed.isPresent() && !client.arguments().has(needed.get())) {
                throw value.problem(
                        "the client '" + client.name() + "' cannot find its leader", "Set its '" + needed.get() + "'.");
            }
        }
        if (sign == Sign.COMMAND && !leader.has("members")) {
            throw value.problem(
                    "'command' needs 'members'", "Add the labels of the pods to run it in, such as members: app=db.");
        }
        Optional<LeaderQuery> query = switch (sign) {
            case HTTP -> Optional.of(LeaderQuery.HttpQuery.read(value, namespace));
            case COMMAND -> Optional.of(LeaderQuery.CommandQuery.read(value));
            default -> Optional.empty();
        };
        if (query.isEmpty() && leader.has("expect")) {
            throw leader.get("expect").problem("'expect' has no effect without 'http' or 'command'", "Remove it.");
        }
        var expect = leader.read(
                "expect",
                ValueType.text()
                        .where(text -> !text.isBlank(), "Specify text that only the leader's response contains.")
                        .map(text -> Placeholder.fill(Placeholder.allowOnly(text), "")));
        return new LeaderSpec(
                name,
                sign,
                sign == Sign.COMMAND ? Arguments.flow(value) : value.text(),
                value,
                leader.find("members").map(LeaderSpec::selector),
                query,
                expect);
    }
}
