package aeterna.chaos.check;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides whether each step of an upgrade ran the builds of its own version. */
public final class BuildWitness {
    private final History history;
    private final ReleaseEvent.BuildsExpected expected;
    private final List<ReleaseEvent.ContainerRan> containers;
    private final List<VersionPeriod> periods = new ArrayList<>();

    /** A time in which one version is being deployed, or is in place. */
    private record VersionPeriod(
            String name, long from, long until, Map<String, String> own, Map<String, String> other, String otherName) {
        boolean isForeign(ReleaseEvent.ContainerRan container) {
            return other.containsValue(container.build()) && !own.containsValue(container.build());
        }

        boolean started(ReleaseEvent.ContainerRan container) {
            return container.from() >= from && container.from() < until;
        }
    }

    private BuildWitness(History history, ReleaseEvent.BuildsExpected expected, long began) {
        this.history = history;
        this.expected = expected;
        containers = history.all(ReleaseEvent.ContainerRan.class).toList();
        var end = history.began(Phase.READ_BACK).orElse(history.lastTimestamp());
        var rollback = history.first(ReleaseEvent.RollbackBegan.class).map(Entry::at);
        periods.add(new VersionPeriod(
                "the upgrade", began, rollback.orElse(end), expected.release(), expected.reference(), "reference"));
        rollback.ifPresent(from -> periods.add(
                new VersionPeriod("the rollback", from, end, expected.reference(), expected.release(), "release")));
        periods.add(new VersionPeriod(
                "the reference's installation",
                Long.MIN_VALUE,
                began,
                expected.reference(),
                expected.release(),
                "release"));
    }

    /**
     * Why an attempt with that verdict proves nothing; empty if it stands, or is no upgrade. A wrong build can cause a failure too, but a
     * missing one explains none.
     */
    public static Optional<Entry.Voided> objection(History history, Verdict verdict, long now) {
        var expected = history.first(ReleaseEvent.BuildsExpected.class);
        if (expected.isEmpty() || history.injectedAt().isEmpty() || verdict == Verdict.VOID) {
            return Optional.empty();
        }
        var witness =
                new BuildWitness(history, expected.get(), history.injectedAt().orElseThrow());
        var wrong = witness.wrongBuild().map(because -> new Entry.Voided(now, because, Reason.WRONG_BUILD));
        if (wrong.isPresent() || verdict == Verdict.BROKEN) {
            return wrong;
        }
        return witness.leftRunning()
                .or(witness::neverRan)
                .map(because -> new Entry.Voided(now, because, Reason.WRONG_BUILD))
                .or(() -> witness.gap().map(because -> new Entry.Voided(now, because, Reason.WATCH_GAP)));
    }

    /** The old version's controller may still start pods during a rollout. Those name its own image, and so do not count. */
    private Optional<String> wrongBuild() {
        return periods.stream()
                .flatMap(period -> containers.stream()
                        .filter(one -> period.started(one)
                                && period.own().containsKey(one.image())
                                && (period.isForeign(one) || missesRequired(period, one)))
                        .map(one -> name(one) + " ran "
                                + (period.isForeign(one) ? "the " + period.otherName() + "'s" : "another")
                                + " build of " + one.image() + " in " + period.name()))
                .findFirst();
    }

    /** With Helm 3, a hook that names its image by a digest gets the published build. */
    private boolean missesRequired(VersionPeriod period, ReleaseEvent.ContainerRan container) {
        var wanted = period.own().get(container.image());
        return !wanted.equals(container.build())
                && expected.required().stream().map(expected.release()::get).anyMatch(wanted::equals);
    }

    /** No deployment replaces a Job that has begun. */
    private Optional<String> leftRunning() {
        return periods.stream()
                .flatMap(period -> containers.stream()
                        .filter(one -> period.isForeign(one)
                                && one.from() < period.until()
                                && one.until() > period.until()
                                && !one.owner().startsWith("Job/"))
                        .map(one -> name(one) + " still ran the " + period.otherName() + "'s build of " + one.image()
                                + " after " + period.name()))
                .findFirst();
    }

    private Optional<String> neverRan() {
        var upgrade = periods.get(0);
        return expected.required().stream()
                .filter(image -> containers.stream()
                        .noneMatch(one -> upgrade.started(one)
                                && one.build().equals(expected.release().get(image))))
                .findFirst()
                .map(image -> "no container ran the release's build of " + image + " in the upgrade");
    }

    private Optional<String> gap() {
        return history.all(RunEvent.WatchLost.class)
                .filter(lost -> lost.watch().equals(RunEvent.WatchLost.PODS))
                .findFirst()
                .map(lost -> "the watch of the pods was interrupted, so a hook may have run another build unseen");
    }

    private static String name(ReleaseEvent.ContainerRan container) {
        return "the container " + container.container() + " of " + container.pod();
    }
}
