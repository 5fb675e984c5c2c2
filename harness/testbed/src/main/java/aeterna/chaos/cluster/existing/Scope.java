package aeterna.chaos.cluster.existing;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run may access in an existing cluster.
 *
 * @param namespace the only namespace whose pods may be targeted
 * @param secrets the Secrets there that hold the clients' credentials
 * @param removals the pod disruptions that it uses
 */
public record Scope(String namespace, Set<String> secrets, Set<Removal> removals) {
    public Scope {
        secrets = Collections.unmodifiableSortedSet(new TreeSet<>(secrets));
        removals = Set.copyOf(removals);
    }

    /** A way to disrupt a pod. */
    public enum Removal {
        /** Deleted with its grace period. */
        KILL("", "", "kill-"),
        /** Evicted, subject to PDBs. */
        EVICT("", "", "evict-"),
        /** Deleted once Chaos Mesh has killed its processes. */
        KILL_ABRUPTLY(ChaosMesh.KILLS, "killing pods abruptly", "kill-pod-abruptly"),
        /** Partitioned by Chaos Mesh. */
        ISOLATE(ChaosMesh.NETWORK, "isolating pods", "isolate-pod"),
        /** Egress latency by Chaos Mesh. */
        DELAY(ChaosMesh.NETWORK, "injecting network latency", "latency", "pod-latency"),
        /** Egress packet loss by Chaos Mesh. */
        DROP(ChaosMesh.NETWORK, "injecting packet loss", "packet-loss", "loss", "pod-packet-loss");

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<String> prefixes;

        private final String kind;
        private final String inWords;

        /**
         * @param kind the Chaos Mesh kind; empty if the Kubernetes API is enough
         * @param inWords what those objects are for
         * @param prefixes the prefixes of the names of the faults that need it
         */
        Removal(String kind, String inWords, String... prefixes) {
            this.prefixes = List.of(prefixes);
            this.kind = kind;
            this.inWords = inWords;
        }

        boolean byChaosMesh() {
            return !kind.isEmpty();
        }

        String kind() {
            return kind;
        }

        String inWords() {
            return inWords;
        }

        /** The disruptions that the named faults need. Without names, all that work without Chaos Mesh. */
        public static Set<Removal> of(List<String> losses) {
            return Stream.of(values())
                    .filter(removal -> losses.isEmpty()
                            ? !removal.byChaosMesh()
                            : losses.stream()
                                    .anyMatch(name -> removal.prefixes.stream().anyMatch(name::startsWith)))
                    .collect(Collectors.toUnmodifiableSet());
        }
    }
}
