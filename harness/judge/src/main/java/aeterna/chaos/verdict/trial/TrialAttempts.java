package aeterna.chaos.verdict.trial;

import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.FormatRule;
import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The attempts at one trial. A miss that the host's lack of CPUs may explain is <i>excused</i>. It proves nothing either way, so further
 * attempts follow until those that meet the expectation outnumber the excused ones.
 *
 * @param attempts in order. A {@linkplain History#repeatable() repeatable} VOID is left out, because it says nothing about the stack
 */
public record TrialAttempts(List<History> attempts, Expectation expected) {
    /** A trial is given up after this many attempts that are no evidence. {@code ./chaos bench gate} measures the effect. */
    private static final int MOST_INCONCLUSIVE = 5;

    /** A failover that takes less than this part of a limit hardly contributes to missing it. */
    private static final int MINOR_FAILOVER = 5;

    public TrialAttempts {
        attempts = attempts.stream().filter(attempt -> !attempt.repeatable()).toList();
    }

    /** The attempts that would have met the expectation, but for a miss that the host may explain. */
    public List<History> excused() {
        return attempts.stream().filter(this::isExcused).toList();
    }

    /** No later attempt can show that this one's unread data was safe, or excuse a miss that has another cause. */
    private boolean isExcused(History attempt) {
        return FormatRule.EXCUSED_ATTEMPTS.appliesTo(attempt)
                && expected.match(attempt) == Expectation.Match.UNPROVEN
                && starved(attempt).findAny().isPresent()
                && attempt.all(Finding.class)
                        .filter(finding -> finding.verdict() == Verdict.VOID && (finding.missed() || finding.safety()))
                        .allMatch(Finding::starved);
    }

    /** Whether the other attempts have decided the trial in place of the excused ones. */
    public boolean outweighed() {
        var excused = excused().size();
        return excused > 0 && (evidence().count() > excused || evidence().anyMatch(this::confirmsMisses));
    }

    /** Whether a further attempt is needed and allowed. */
    public boolean open() {
        var excused = excused().size();
        return excused > 0
                && !outweighed()
                && excused + attempts.stream().filter(expected::metBy).count() == attempts.size()
                && attempts.size() - evidence().count() < MOST_INCONCLUSIVE;
    }

    /** The leaders that the excused attempts hit. Even one with a fast failover can decide where the fault lands. */
    public List<RunEvent.LeaderHit> hitLeaders() {
        return excused().stream()
                .flatMap(attempt -> attempt.all(RunEvent.LeaderHit.class))
                .toList();
    }

    /** The leaders whose failover may have caused an excused miss. A failover moves a leader, so a further attempt can miss it. */
    private static Stream<RunEvent.LeaderHit> slowFailovers(History attempt) {
        var minor = starved(attempt)
                .map(finding -> finding.limit().orElse(Duration.ZERO))
                .min(Comparator.naturalOrder())
                .orElseThrow()
                .dividedBy(MINOR_FAILOVER);
        return attempt.all(RunEvent.LeaderHit.class)
                .filter(leader -> leader.replacedAfter()
                        .filter(time -> time.compareTo(minor) >= 0)
                        .isPresent());
    }

    /** A possible cause of an excused miss that a HELD attempt spared, such as {@code the leader of db}. It then does not count. */
    public Optional<String> sparedBy(History attempt) {
        if (attempt.judged().verdict() != Verdict.HELD) {
            return Optional.empty();
        }
        return sparedLeader(attempt).or(() -> sparedWorkload(attempt));
    }

    private Optional<String> sparedLeader(History attempt) {
        var hit = attempt.all(RunEvent.LeaderHit.class)
                .map(RunEvent.LeaderHit::component)
                .toList();
        return excused().stream()
                .flatMap(TrialAttempts::slowFailovers)
                .map(RunEvent.LeaderHit::component)
                .filter(component -> !hit.contains(component))
                .findFirst()
                .map(component -> "the leader of " + component);
    }

    private Optional<String> sparedWorkload(History attempt) {
        return placements().stream()
                .flatMap(earlier -> earlier.sparedIn(PodsAtFault.of(attempt)).stream())
                .findFirst()
                .map(workload -> "pods of " + workload);
    }

    /** Where the pods ran in each excused attempt. */
    public List<PodsAtFault> placements() {
        return excused().stream().map(PodsAtFault::of).toList();
    }

    private Stream<History> evidence() {
        return attempts.stream()
                .filter(attempt -> expected.metBy(attempt) && sparedBy(attempt).isEmpty());
    }

    /** Whether it missed the same promises without an excuse. */
    private boolean confirmsMisses(History attempt) {
        var broken = attempt.all(Finding.class)
                .filter(finding -> finding.verdict() == Verdict.BROKEN)
                .map(Finding::id)
                .toList();
        return excused().stream()
                .flatMap(TrialAttempts::starved)
                .map(Finding::id)
                .allMatch(broken::contains);
    }

    private static Stream<Finding> starved(History attempt) {
        return attempt.all(Finding.class).filter(Finding::starved);
    }
}
