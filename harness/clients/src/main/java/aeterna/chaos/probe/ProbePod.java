package aeterna.chaos.probe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.format.JsonText;
import aeterna.chaos.model.Problem;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The client of one probe pod, through the API server's proxy. Thread-safe.
 *
 * @param place names its clients: its zone, or its node if both pods share a zone
 * @param key authenticates requests
 */
record ProbePod(Cluster cluster, PodStatus pod, String place, String key) {
    /** @throws Problem if there is no response; the request may still have arrived */
    ProbeAnswer ask(Object... question) {
        var path = Arrays.stream(question).map(Object::toString).collect(Collectors.joining("/"));
        try {
            return JsonText.read(
                    cluster.httpGet(pod.namespace(), pod.name(), ProbeJob.PORT, "/" + key + "/" + path),
                    ProbeAnswer.class);
        } catch (Problem unanswered) {
            // Keep the key out of reports. The cause is dropped because it contains the key too.
            throw new Problem(unanswered.getMessage().replace(key + "/", ""), unanswered.remedy());
        }
    }

    /** Whether the pod has certainly stopped. Throws a {@link Problem} if the API server does not respond. */
    boolean gone() {
        return cluster.pods(pod.namespace(), Map.of()).stream()
                .noneMatch(now -> now.uid().equals(pod.uid()) && now.phase().equals("Running") && !now.terminating());
    }

    @Override
    public String toString() {
        return place;
    }
}
