package aeterna.chaos.aeterna;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.stack.Selection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Repairs PostgreSQL instances that cannot rejoin after an interrupted failover. See docs/aeterna/findings.md.
 *
 * @param well the names of the primary and the streaming standbys
 * @param write writes one WAL record on the primary
 */
record LostInstances(Cluster cluster, Selection pods, Supplier<Set<String>> well, Runnable write) {
    /** The messages that PostgreSQL repeats when it has replayed more of the old timeline than the new primary. */
    private static final Pattern AHEAD =
            Pattern.compile("requested timeline \\d+ does not contain minimum recovery point"
                    + "|new timeline \\d+ forked off current database system timeline"
                    // It skipped the rest of a segment that the old primary closed: the next one's first record
                    // does not follow.
                    + "|record with incorrect prev-link \\S+ at \\w+/\\w*00028\\b");

    /** This message supersedes earlier errors. */
    private static final String FOLLOWS = "started streaming WAL";

    /** About 100 other lines can follow the error. */
    private static final int LINES = 250;

    /** Makes the operator recreate a diverged instance. Otherwise writes a WAL record, for a standby that waits for one. */
    Optional<String> repair() {
        var ahead = ahead();
        if (ahead.isPresent()) {
            cluster.apply(Postgres.annotated(ahead.get(), "{alpha.cnpg.io/unrecoverable: \"true\"}"));
            return Optional.of(
                    ahead.get().name() + " diverged from the primary in an earlier failover and is being recreated");
        }
        write.run();
        return Optional.empty();
    }

    /** An instance that has diverged from the new primary. It may be Ready and serve stale data. */
    Optional<PodStatus> ahead() {
        var fine = well.get();
        return pods.pods().stream()
                .filter(pod -> !pod.terminating() && !fine.contains(pod.name()))
                .filter(this::isAhead)
                .findFirst();
    }

    /** The previous container's log is irrelevant if the pod is Ready now. */
    private boolean isAhead(PodStatus pod) {
        return Stream.of(false, true)
                .filter(previous -> !previous || !pod.ready())
                .map(previous -> cluster.log(pod.namespace(), pod.name(), previous, LINES))
                .anyMatch(log -> AHEAD.matcher(log.substring(Math.max(0, log.lastIndexOf(FOLLOWS))))
                        .find());
    }
}
