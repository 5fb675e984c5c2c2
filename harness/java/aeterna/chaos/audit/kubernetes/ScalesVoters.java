package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** An autoscaler for the voters of a quorum. */
record ScalesVoters() implements PodRule {
    private static final About ABOUT = new About(
            "scales-voters",
            Severity.WARNING,
            "After a scale-down, the removed members still count as voters. The next pod failure can break the quorum.",
            "Scale voters manually or with their operator, and remove members from the quorum first.",
            "https://kubernetes.io/docs/tasks/run-application/configure-pdb/#think-about-how-your-application-reacts-to-disruptions",
            "QdrantQuorumLossScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        pods.quorum()
                .flatMap(who -> pods.autoscalers().stream().findFirst())
                .ifPresent(autoscaler -> findings.at(
                        autoscaler,
                        pods.id(),
                        Manifests.name(autoscaler)
                                + " changes the number of pods without changing the quorum's membership"));
    }
}
