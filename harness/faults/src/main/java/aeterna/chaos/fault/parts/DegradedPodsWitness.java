package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Prober.ProbeResult;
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

/** Verifies that the target pods respond late or lose packets, and that their neighbours do not. The first check is the reference. */
public final class DegradedPodsWitness implements Witness {
    /** The fastest attempt counts, because any single one may be delayed. */
    private static final int TRIES_OF_LATE = 5;

    /** For the usual loss; a smaller one needs more. Each lost attempt costs half a second. */
    private static final int TRIES_OF_LOSSY = 8;

    /** The loss is averaged over this many checks, because a single one is too noisy. */
    private static final int LOOKS_OF_LOSSY = 4;

    /** A pod is affected if it shows this fraction of the configured delay or loss. */
    private static final double HIT = 1.0 / 3;

    /** A target must show this fraction of the delay. The reference is only accurate to about a millisecond. */
    private static final double LATE_ENOUGH = 0.9;

    /** A loss above this multiple of the configured one has another cause. */
    private static final double LOST_AT_MOST = 2;

    private final PodsFromInside pods;
    private final Degradation how;
    private final boolean late;
    private final Map<String, Duration> before = new HashMap<>();
    private final Deque<Map<String, List<ProbeResult>>> looks = new ArrayDeque<>();

    /** @param how either latency or packet loss */
    public DegradedPodsWitness(PodsFromInside pods, Degradation how) {
        this.pods = pods;
        this.how = how;
        late = !how.latency().isZero();
    }

    /** Whether a few connections with a timeout of 500 ms can show it. */
    public static boolean canVerify(Degradation how) {
        return how.latency().isZero()
                ? how.lossPercent() >= 5 && how.lossPercent() <= 50
                : least(how).toMillis() >= 20
                        && how.latency().plus(how.jitter()).toMillis() <= 400;
    }

    private static Duration least(Degradation how) {
        return how.latency().minus(how.jitter());
    }

    private int triesOfLossy() {
        return (int) Math.ceil(TRIES_OF_LOSSY * Math.max(1, Degradation.LOSSY_POD.lossPercent() / how.lossPercent()));
    }

    @Override
    public synchronized Observation look() {
        var answers = pods.look(late ? TRIES_OF_LATE : triesOfLossy());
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

    /** The added delay as a fraction of the least configured one; infinite without a response. */
    private double lateness(String pod) {
        var quickest = tries(pod).stream()
                .filter(ProbeResult::answered)
                .map(ProbeResult::took)
                .min(Duration::compareTo);
        quickest.ifPresent(took -> before.putIfAbsent(pod, took));
        return quickest.map(took -> (double) took.minus(before.get(pod)).toNanos()
                        / least(how).toNanos())
                .orElse(Double.POSITIVE_INFINITY);
    }

    /** The measured loss as a fraction of the configured one. */
    private double loss(String pod) {
        var tries = tries(pod);
        var lost = tries.stream().filter(contact -> !contact.answered()).count();
        return 100.0 * lost / tries.size() / how.lossPercent();
    }

    private List<ProbeResult> tries(String pod) {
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
        return Double.isFinite(shown) ? Math.round(shown * least(how).toMillis()) + " ms" : "no response";
    }
}
