package aeterna.chaos.gate;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.HostSpeed;
import aeterna.chaos.model.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The rounds of one experiment in which both versions gave evidence.
 *
 * @param reference in the order of {@code release}
 * @param lacking why each other trial of the release has no counterpart
 */
record TrialPairs(List<History> release, List<History> reference, List<String> lacking) {
    static TrialPairs of(List<History> ofRelease, List<History> ofReference) {
        var pairs = new TrialPairs(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        var references = lastAttempts(ofReference);
        for (var trial : lastAttempts(ofRelease).values()) {
            var other = Optional.ofNullable(references.get(number(trial)));
            (other.isEmpty() ? Optional.of("the reference was not measured") : obstacle(trial, other.get()))
                    .ifPresentOrElse(pairs.lacking::add, () -> {
                        pairs.release.add(trial);
                        pairs.reference.add(other.orElseThrow());
                    });
        }
        return pairs;
    }

    /** A trial has several attempts after an excused miss. The one that ended it stands for it, so that none is paired twice. */
    private static Map<Integer, History> lastAttempts(List<History> attempts) {
        return attempts.stream()
                .collect(Collectors.toMap(
                        TrialPairs::number, attempt -> attempt, (earlier, later) -> later, LinkedHashMap::new));
    }

    private static Optional<String> obstacle(History release, History reference) {
        if (reference.judged().verdict() == Verdict.VOID) {
            return Optional.of("the reference was VOID: " + reference.judged().because());
        }
        // A resumed run can complete a pair on another machine.
        if (host(release)
                .flatMap(one -> host(reference).filter(other -> !one.isLike(other)))
                .isPresent()) {
            return Optional.of("the reference was measured on an unlike host");
        }
        var judged = PromiseRecord.of(List.of(release)).keySet();
        return reference
                .all(Finding.class)
                .filter(finding -> finding.verdict() == Verdict.VOID && judged.contains(finding.id()))
                .findFirst()
                .map(finding -> finding.id() + " was VOID in the reference: " + finding.because());
    }

    private static Optional<HostSpeed> host(History history) {
        return history.began().setting().conditions().host();
    }

    private static int number(History history) {
        return history.began().setting().trial().number();
    }
}
