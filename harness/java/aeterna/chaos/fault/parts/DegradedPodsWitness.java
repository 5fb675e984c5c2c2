package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Prober.Contact;
import aeterna.chaos.cluster.Prober.Reached;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Witness;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Sees by connections from inside the cluster that pods answer later than before, or not every time, and their neighbours as ever. Its
 * first look is how things were before.
 */
public final class DegradedPodsWitness implements Witness {
    /** For the quickest of them: one may always be held up. */
    private static final int TRIES_OF_LATE = 5;

    /** A probe waits half a second for each that is lost. */
    private static final int TRIES_OF_LOSSY = 8;

    /** The looks of which the share that is lost is taken together: chance alone decides about one. */
    private static final int LOOKS_OF_LOSSY = 4;

    /** A pod that shows this part of what was asked for is hit. */
    private static final double HIT = 1.0 / 3;

    /** A victim must be as late as this part of what was asked for: what was before is only known to a millisecond or so. */
    private static final double LATE_ENOUGH = 0.9;

    /** More than that many times the share that was asked for is another fault. */
    private static final double LOST_AT_MOST = 2;

    private final PodsFromInside pods;
    private final Degradation how;
    private final boolean late;
    private final Map<String, Duration> before = new HashMap<>();
    private final Deque<Map<String, List<Contact>>> looks = new ArrayDeque<>();

    /** @param how late or lossy, and not both */
    public DegradedPodsWitness(PodsFromInside pods, Degradation how) {
        this.pods = pods;
        this.how = how;
        late = !how.latency().isZero();
    }

    @Override
    public synchronized Observation look() {
        var answers = pods.look(late ? TRIES_OF_LATE : TRIES_OF_LOSSY);
        if (answers.aimedAt().isEmpty()) {
            return new Observation(Extent.REMEDIED, "the degraded pods were replaced");
        }
        looks.addLast(answers.contacts());
        if (looks.size() > (late ? 1 : LOOKS_OF_LOSSY)) {
            looks.removeFirst();
        }
        var shown = new TreeMap<String, Double>();
        answers.contacts().keySet().forEach(pod -> shown.put(pod, late ? lateness(pod) : loss(pod)));
        var seen = BlastRadiusCheck.compare(
                answers.aimedAt(),
                shown.entrySet().stream()
                        .filter(pod -> pod.getValue() >= HIT)
                        .map(Map.Entry::getKey)
                        .toList(),
                inWords(shown));
        var asAsked = answers.aimedAt().stream().allMatch(pod -> asAsked(shown.get(pod)));
        return seen.seen() != Extent.LANDED || asAsked
                ? seen
                : new Observation(Extent.PARTLY, "the effect differs from the requested " + how + ": " + seen.what());
    }

    private boolean asAsked(double shown) {
        return late ? shown >= LATE_ENOUGH && Double.isFinite(shown) : shown <= LOST_AT_MOST;
    }

    /** How much later it answers than before, as a part of what was asked for; infinite when it does not answer. */
    private double lateness(String pod) {
        var quickest =
                tries(pod).stream().filter(Contact::answered).map(Contact::took).min(Duration::compareTo);
        quickest.ifPresent(took -> before.putIfAbsent(pod, took));
        return quickest.map(took -> (double) took.minus(before.get(pod)).toNanos()
                        / how.latency().toNanos())
                .orElse(Double.POSITIVE_INFINITY);
    }

    /** The share of tries without an answer, as a part of what was asked for. */
    private double loss(String pod) {
        var tries = tries(pod);
        var lost = tries.stream().filter(contact -> !contact.answered()).count();
        return 100.0 * lost / tries.size() / how.lossPercent();
    }

    private List<Contact> tries(String pod) {
        var tries = looks.stream()
                .flatMap(look -> Optional.ofNullable(look.get(pod)).stream())
                .flatMap(List::stream)
                .filter(contact -> contact.outcome() != Reached.ABSENT)
                .toList();
        if (tries.isEmpty()) {
            throw new Problem("the client pods that test " + pod + " no longer exist", "Run the experiment again.");
        }
        return tries;
    }

    private String inWords(Map<String, Double> shown) {
        return (late ? "added connection latency: " : "failed connections: ")
                + shown.entrySet().stream()
                        .map(pod -> pod.getKey() + " " + inWords(pod.getValue()))
                        .collect(Collectors.joining(", "));
    }

    private String inWords(double shown) {
        if (!late) {
            return Math.round(shown * how.lossPercent()) + " %";
        }
        return Double.isFinite(shown) ? Math.round(shown * how.latency().toMillis()) + " ms" : "no response";
    }
}
