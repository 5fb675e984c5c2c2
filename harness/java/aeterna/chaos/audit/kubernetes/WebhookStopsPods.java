package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import java.util.HashSet;
import java.util.List;

/** A fail-closed admission webhook that its own recovery depends on. */
record WebhookStopsPods() implements Rule {
    private static final About ABOUT = new About(
            "webhook-stops-pods",
            Severity.ERROR,
            "When all pods of the webhook are lost, they cannot be replaced. No other pod that the webhook covers can be replaced either.",
            "Exclude the namespaces of all such webhooks and kube-system with a namespaceSelector, or set failurePolicy: Ignore.",
            "https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/#avoid-self-mutation",
            "ZoneOutageScenario");

    private static final String SYSTEM = "kube-system";

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        var blocking = AdmissionWebhook.all(manifests).stream()
                .filter(webhook -> webhook.blocked().isPresent())
                .toList();
        // Those that do not block themselves can still block each other.
        var others = blocking.stream()
                .filter(webhook -> !blocks(webhook, webhook, manifests))
                .toList();
        var reported = new HashSet<List<String>>();
        for (var webhook : blocking) {
            var id = Manifests.id(webhook.configuration());
            var what = "while " + webhook.name() + " is down, it blocks "
                    + webhook.blocked().orElseThrow().activity();
            if (blocks(webhook, webhook, manifests)) {
                findings.unless(webhook.doubt(webhook.namespace(), webhook.backends(), manifests))
                        .at(webhook.written(), id, what + " in its own namespace " + webhook.namespace());
                continue;
            }
            var partner = others.stream()
                    .filter(other -> blocks(webhook, other, manifests) && blocks(other, webhook, manifests))
                    .findFirst();
            if (partner.isPresent()) {
                var other = partner.get();
                reported.add(List.of(webhook.name(), other.name()));
                if (!reported.contains(List.of(other.name(), webhook.name()))
                        || other.name().equals(webhook.name())) {
                    findings.unless(webhook.doubt(other.namespace(), other.backends(), manifests)
                                    .or(() -> other.doubt(webhook.namespace(), webhook.backends(), manifests)))
                            .at(
                                    webhook.written(),
                                    id,
                                    what + " for the webhook " + other.name() + ", which blocks it in turn");
                }
            } else if (webhook.covers(SYSTEM, List.of(), manifests)
                    && !webhook.namespace().equals(SYSTEM)) {
                findings.atMost(Severity.WARNING, true)
                        .unless(webhook.doubt(SYSTEM, List.of(), manifests))
                        .at(webhook.written(), id, what + " in kube-system, whose network and DNS pods it may need");
            }
        }
    }

    private static boolean blocks(AdmissionWebhook webhook, AdmissionWebhook other, Manifests manifests) {
        return webhook.covers(other.namespace(), other.backends(), manifests);
    }
}
