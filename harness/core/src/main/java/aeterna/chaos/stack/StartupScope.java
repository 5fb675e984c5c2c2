package aeterna.chaos.stack;

import java.util.List;
import java.util.Set;

/**
 * The pods that a deployment waits for.
 *
 * @param namespaces where they run
 * @param ignored the workloads that may fail for now because they need a later step, as {@code kind/name}
 * @param operated whether an operator may still create pods or Secrets
 */
public record StartupScope(List<String> namespaces, Set<String> ignored, boolean operated) {
    public StartupScope {
        namespaces = namespaces.stream().distinct().toList();
        ignored = Set.copyOf(ignored);
    }
}
