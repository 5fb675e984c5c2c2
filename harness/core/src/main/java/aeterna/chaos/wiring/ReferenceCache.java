package aeterna.chaos.wiring;

import aeterna.chaos.gate.ReferenceTrials;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.HostSpeed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.release.ReferenceContents;
import aeterna.chaos.release.VersionDifference;
import aeterna.chaos.session.TestbedSetup;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.trials.PlannedTrial;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.trials.TrialLog;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The trials of a reference that earlier runs have measured, one file for each. It has only the trials that a pass needs, so a release
 * that stays in doubt is also compared with trials of its own run.
 *
 * @param stack the name of the stack file, with which its experiments begin
 * @param contents identifies the reference, and what it runs on
 * @param warn hears that a trial could not be stored
 */
record ReferenceCache(
        Path folder, String stack, String contents, HostSpeed host, Timekeeper time, Consumer<String> warn) {
    /** No key shows that a base image or a pulled tag has moved. */
    private static final Duration LIFETIME = Duration.ofDays(7);

    /** The cache for those versions on the running testbed. */
    static ReferenceCache of(
            Path cache,
            String id,
            VersionDifference versions,
            TestbedSetup setup,
            TrialRequest trials,
            Timekeeper time,
            Consumer<String> warn) {
        var reference = versions.reference();
        var testbed = setup.testbed();
        var conditions = setup.conditions(reference, reference.on(testbed, time));
        var nodes = testbed.topology().nodes().stream()
                .map(node -> List.of(node.name(), new TreeMap<>(node.labels()), node.taints()))
                .toList();
        var contents = List.of(
                id,
                ReferenceContents.of(reference, versions.release()),
                conditions.images(),
                testbed.provider(),
                nodes,
                conditions.nodeTimers(),
                conditions.faultRevision(),
                Entry.FORMAT,
                trials.healAfter(),
                trials.seed());
        return new ReferenceCache(
                cache.resolve("references"),
                reference.request().own().orElseThrow().file().name(),
                contents.toString(),
                conditions.host().orElseThrow(),
                time,
                warn);
    }

    FittedRates rates() {
        return new FittedRates(folder.resolve("rates"), host, warn);
    }

    /** An earlier measurement of that trial on a like host. */
    Optional<History> find(PlannedTrial trial, TrialLog soFar) {
        return key(trial, soFar)
                .flatMap(key -> files().filter(file -> file.getName().startsWith(key))
                        .flatMap(ReferenceCache::read)
                        .filter(history -> isUsable(history) && isRecent(history) && hadLikeHost(history))
                        .findFirst()
                        .map(ReferenceCache::recalled));
    }

    /** Stores that attempt, if a later run can use it. */
    void keep(PlannedTrial trial, TrialLog soFar, History attempt) {
        key(trial, soFar).filter(key -> isUsable(attempt)).ifPresent(key -> {
            var oldest = time.wallTime().minus(LIFETIME).toEpochMilli();
            files().filter(file -> file.lastModified() < oldest).forEach(File::delete);
            var name = key + "." + attempt.began().setting().run() + ".jsonl";
            try (var file = HistoryFile.open(folder.resolve(name))) {
                file.append(attempt);
            } catch (IOException | Problem unwritable) {
                warn.accept("the reference's trial is not cached: " + Words.of(unwritable));
            }
        });
    }

    /** Empty for a trial that each run measures itself. The code of a Java scenario is in no key. */
    private Optional<String> key(PlannedTrial trial, TrialLog soFar) {
        var ofRelease = soFar.attempts(trial.experiment(), StackVersion.RELEASE);
        if (trial.measured() != StackVersion.REFERENCE
                || !trial.experiment().startsWith(stack + ".")
                || trial.attempt().number() > ReferenceTrials.LEAST_PAIRS
                || trial.attempt().attempt() > 1
                // Only a trial of this run shows whether the host or the release is the cause.
                || ofRelease.stream().anyMatch(ReferenceTrials::isShortOfCpu)) {
            return Optional.empty();
        }
        var restarted = ofRelease.stream()
                .flatMap(attempt -> attempt.all(ReleaseEvent.UpgradeMeasured.class))
                .flatMap(upgrade -> upgrade.replaced().stream())
                .map(workload -> workload.namespace() + "/" + workload.kind() + "/" + workload.name())
                .distinct()
                .sorted()
                .toList();
        // The release's first fault has fixed the load of both versions.
        return ofRelease.stream()
                .filter(attempt -> attempt.injectedAt().isPresent())
                .findFirst()
                .map(first -> List.of(
                        contents, trial.experiment(), trial.attempt().number(), first.fittedPercent(), restarted))
                .map(parts -> DigestUtils.sha256Hex(parts.toString()));
    }

    private Stream<File> files() {
        return Stream.ofNullable(folder.toFile().listFiles())
                .flatMap(Stream::of)
                .sorted();
    }

    /** A file that is damaged, or that another run has just deleted, costs only a trial. */
    private static Stream<History> read(File file) {
        try {
            return HistoryFile.read(file.toPath()).stream()
                    .map(stored -> new History(new ArrayList<>(stored.entries())))
                    .toList()
                    .stream();
        } catch (Problem unreadable) {
            return Stream.empty();
        }
    }

    /** An unexpected result may be chance, and would excuse every release until it expires. */
    private static boolean isUsable(History attempt) {
        return attempt.judged().verdict() != Verdict.VOID
                && attempt.began().setting().expected().metBy(attempt)
                && !ReferenceTrials.isShortOfCpu(attempt);
    }

    private boolean isRecent(History attempt) {
        return attempt.began().wallTime().plus(LIFETIME).isAfter(time.wallTime());
    }

    private boolean hadLikeHost(History attempt) {
        return attempt.began()
                .setting()
                .conditions()
                .host()
                .filter(host::isLike)
                .isPresent();
    }

    private static History recalled(History stored) {
        var entries = new ArrayList<>(stored.entries());
        entries.add(1, new ReleaseEvent.Recalled(stored.began().at()));
        return new History(entries);
    }
}
