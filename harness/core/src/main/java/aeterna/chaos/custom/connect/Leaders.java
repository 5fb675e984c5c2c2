package aeterna.chaos.custom.connect;

import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.LeaderSpec;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the leader pods of a custom stack. */
public record Leaders(StackObjects objects, List<CustomEndpoint> endpoints) {
    /** The Ready pods that are marked as leader now; normally one. */
    public List<PodStatus> now(LeaderSpec leader) {
        var value = leader.value();
        var cluster = objects.cluster();
        var namespace = objects.namespace();
        return switch (leader.sign()) {
            case LABEL -> alive(LeaderSpec.labels(value));
            case ANNOTATION -> {
                var annotation = value.split("=", 2);
                yield aliveWhere(pod -> cluster.manifest("v1", "Pod", namespace, pod.name())
                        .filter(found -> found.is(annotation[1], "metadata", "annotations", annotation[0]))
                        .isPresent());
            }
            case LEASE -> {
                var holder = cluster.manifest("coordination.k8s.io/v1", "Lease", namespace, value)
                        .flatMap(lease -> lease.textAt("spec", "holderIdentity"))
                        .orElse("");
                // Leader election libraries often append an id to the pod's name.
                yield aliveWhere(pod -> holder.equals(pod.name()) || holder.startsWith(pod.name() + "_"));
            }
            case HTTP, COMMAND -> poll(leader).leaders();
            case CLIENT -> {
                var answering = endpoints.stream()
                        .filter(endpoint -> endpoint.toString().equals(value))
                        .map(endpoint -> endpoint.ping().instance())
                        .filter(address -> !address.isEmpty())
                        .toList();
                yield aliveWhere(pod -> answering.stream().anyMatch(pod::isAt));
            }
        };
    }

    /** The leader; throws a {@link Problem} unless there is exactly one. */
    public PodStatus one(LeaderSpec leader) {
        var poll = leader.query().map(query -> poll(leader));
        var leading = poll.map(LeaderPoll::leaders).orElseGet(() -> now(leader));
        if (leading.size() != 1) {
            throw leader.place()
                    .problem(
                            (leading.isEmpty() ? "no Ready pod matches" : "several pods (" + names(leading) + ") match")
                                    + " the " + leader.sign() + " " + leader.value()
                                    + ", which identifies the leader of " + leader.name()
                                    + poll.map(said -> " (" + said + ")").orElse(""),
                            poll.isPresent()
                                    ? "A response must name only the leader's pod or IP address, or only the"
                                            + " leader's must contain 'expect'."
                                    : "Exactly one pod must match. Check with: " + objects.listing("pods")
                                            + " --show-labels.");
        }
        return leading.get(0);
    }

    private LeaderPoll poll(LeaderSpec leader) {
        var labels = leader.members().map(LeaderSpec::labels).orElse(Map.of());
        return LeaderPoll.run(objects, leader, alive(labels));
    }

    private static String names(List<PodStatus> pods) {
        return pods.stream().map(PodStatus::name).collect(Collectors.joining(", "));
    }

    private List<PodStatus> alive(Map<String, String> labels) {
        return objects.cluster().pods(objects.namespace(), labels).stream()
                .filter(pod -> pod.ready() && !pod.terminating())
                .toList();
    }

    private List<PodStatus> aliveWhere(Predicate<PodStatus> which) {
        return alive(Map.of()).stream().filter(which).toList();
    }
}
