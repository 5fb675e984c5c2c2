package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** A priorityClassName that is not among the PriorityClasses of the manifests. */
record NoSuchPriority() implements PodRule {
    private static final About ABOUT = new About(
            "no-such-priority",
            Severity.WARNING,
            "Unless the cluster already has this PriorityClass, the API server refuses every pod.",
            "Use the name of an existing PriorityClass.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#pod-priority");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        var classes = manifests.ofKind("PriorityClass");
        Written.value(pods.pod(), "priorityClassName")
                // Without any, they are in other files.
                .filter(name -> !classes.isEmpty()
                        && !name.text().startsWith("system-")
                        && manifests.named("PriorityClass", name.text(), "").isEmpty())
                .ifPresent(name ->
                        findings.at(name, pods.id(), "the manifests define PriorityClasses, but not " + name.text()));
    }
}
