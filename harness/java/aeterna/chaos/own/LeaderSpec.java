package aeterna.chaos.own;

import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.yaml.Yaml;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A group of pods with one leader: an entry of {@code leaders} in a stack file.
 *
 * @param sign how the leader is identified
 * @param value labels or an annotation as {@code key=value}, or the name of a Lease or a client
 */
public record LeaderSpec(String name, Sign sign, String value, Yaml place) {
    /** The protocols in which a server reports its own address. */
    private static final Set<Protocol> IDENTIFYING = Set.of(Protocol.POSTGRES, Protocol.REDIS);

    /** How the leader pod is identified. */
    public enum Sign {
        /** The pod has a label. */
        LABEL,
        /** The pod has an annotation. */
        ANNOTATION,
        /** The pod holds a Lease. */
        LEASE,
        /** The pod answers a PostgreSQL or Redis client. */
        CLIENT;

        /** The key in the stack file. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final Set<String> KEYS =
            Arrays.stream(Sign.values()).map(Sign::toString).collect(Collectors.toUnmodifiableSet());

    /** @param invalid whether a client has an error that is already reported */
    static LeaderSpec read(String name, Yaml entry, List<ClientSpec> clients, Predicate<String> invalid) {
        var leader = Section.of(entry, KEYS);
        var keys = KEYS.stream().filter(leader::has).toList();
        if (keys.size() != 1) {
            throw entry.problem(
                    "the leader of '" + name + "' must be identified in exactly one way",
                    "Specify one of label, annotation, lease and client, such as label: role=primary.");
        }
        var key = keys.get(0);
        var sign = Sign.valueOf(key.toUpperCase(Locale.ROOT));
        var value = leader.get(key);
        var wellFormed =
                switch (sign) {
                    case LABEL ->
                        value.isText()
                                && Arrays.stream(value.text().split(",", -1))
                                        .allMatch(label -> label.strip().matches("[\\w./-]+=[\\w.-]*"));
                    case ANNOTATION -> value.isText() && value.text().matches("[^=\\s]+=\\S*");
                    case LEASE, CLIENT -> true;
                };
        if (!wellFormed) {
            throw value.problem(
                    "invalid " + key
                            + value.textAt().map(text -> " '" + text + "'").orElse(""),
                    "Use key=value, such as role=primary.");
        }
        if (sign == Sign.CLIENT
                && !invalid.test(value.text())
                && clients.stream()
                        .noneMatch(client ->
                                client.name().equals(value.text()) && IDENTIFYING.contains(client.protocol()))) {
            throw value.problem(
                    "'" + value.text() + "' is not a postgres or redis client of this stack",
                    "Specify such a client, or identify the leader by label, annotation or lease.");
        }
        return new LeaderSpec(name, sign, value.text(), value);
    }
}
