package aeterna.chaos.cluster.existing;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run is about in a cluster that is not the harness's own.
 *
 * @param namespace the only one whose pods may be hit
 * @param secrets those in it from which the clients have their logins
 * @param removals how its pods are taken away
 */
public record Scope(String namespace, Set<String> secrets, Set<Removal> removals) {
    public Scope {
        secrets = Collections.unmodifiableSortedSet(new TreeSet<>(secrets));
        removals = Set.copyOf(removals);
    }

    /** How a pod is taken from its workload, or its network from it. */
    public enum Removal {
        /** Deleted, with its own time to end. */
        KILL("", "", "kill-"),
        /** Evicted, so that disruption budgets have a say. */
        EVICT("", "", "evict-"),
        /** Deleted once Chaos Mesh has killed its processes. */
        KILL_ABRUPTLY(ChaosMesh.KILLS, "killing pods abruptly", "kill-pod-abruptly"),
        /** Left where it is, and cut off by Chaos Mesh. */
        ISOLATE(ChaosMesh.NETWORK, "isolating pods", "isolate-pod"),
        /** Left where it is, and what it sends delayed by Chaos Mesh. */
        DELAY(ChaosMesh.NETWORK, "injecting network latency", "latency"),
        /** Left where it is, and some of what it sends dropped by Chaos Mesh. */
        DROP(ChaosMesh.NETWORK, "injecting packet loss", "packet-loss", "loss");

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<String> prefixes;

        private final String kind;
        private final String inWords;

        /**
         * @param kind of Chaos Mesh's objects; empty where Kubernetes does it by itself
         * @param inWords what those objects are for
         * @param prefixes the prefixes of the names of the faults that need it
         */
        Removal(String kind, String inWords, String... prefixes) {
            this.prefixes = List.of(prefixes);
            this.kind = kind;
            this.inWords = inWords;
        }

        /** Whether Chaos Mesh does it. */
        boolean byChaosMesh() {
            return !kind.isEmpty();
        }

        String kind() {
            return kind;
        }

        String inWords() {
            return inWords;
        }

        /** Those that losses of these names need; when none is named, all that Kubernetes does by itself. */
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
