package aeterna.chaos.probe;

import aeterna.chaos.cluster.Prober;
import aeterna.chaos.model.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tests connections from the probe pods. Any other source is reported as absent. */
record InsideProber(Probes probes) implements Prober {
    /** Sends one request per probe pod, which runs its attempts sequentially. */
    @Override
    public List<ProbeResult> reach(List<Dial> attempts) {
        var results =
                new ArrayList<>(Collections.nCopies(attempts.size(), new ProbeResult(Reached.ABSENT, Duration.ZERO)));
        for (var pod : probes.pods()) {
            var own = IntStream.range(0, attempts.size())
                    .filter(i ->
                            attempts.get(i).from().podUid().equals(pod.pod().uid()))
                    .boxed()
                    .toList();
            var tries = own.isEmpty()
                    ? List.<ConnectionAttempt>of()
                    : tries(pod, own.stream().map(attempts::get).toList());
            for (var i = 0; i < tries.size(); i++) {
                results.set(
                        own.get(i),
                        new ProbeResult(
                                Reached.valueOf(tries.get(i).outcome()),
                                tries.get(i).took()));
            }
        }
        return results;
    }

    private static List<ConnectionAttempt> tries(ProbePod pod, List<Dial> attempts) {
        var answer = pod.ask(
                "reach",
                attempts.stream()
                        .map(attempt -> attempt.address() + ":" + attempt.port())
                        .collect(Collectors.joining(",")));
        if (answer.tries().size() != attempts.size()) {
            throw new Problem(
                    "the probe in " + pod + " cannot test connections: "
                            + answer.reply().error(),
                    "Rebuild the probe image with this version. See docs/reference/existing-clusters.md.");
        }
        return answer.tries();
    }
}
