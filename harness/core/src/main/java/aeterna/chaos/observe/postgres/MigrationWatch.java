package aeterna.chaos.observe.postgres;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.MigrationEvent;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Records the tables that one upgrade and its rollback lock, and the rows that they remove or change. Thread-safe. */
public final class MigrationWatch implements Observer {
    private final Testbed testbed;
    private final List<String> namespaces;
    private final Optional<SeededRows> seeded;
    private final List<String> smallTables;
    private final List<String> changedTables;
    private final Clock clock;
    private final List<WatchedDatabase> watched = new CopyOnWriteArrayList<>();
    private final Set<String> gaps = new ConcurrentSkipListSet<>();
    private final Map<String, String> podsByAddress = new ConcurrentHashMap<>();
    private volatile long upgradeBegan = Long.MAX_VALUE;

    private static final class WatchedDatabase {
        final Database database;
        final TableSizes first;
        final Optional<RowSample> sample;
        volatile TableSizes beforeUpgrade;
        volatile TableSizes latest;

        WatchedDatabase(Database database, TableSizes first, Optional<RowSample> sample) {
            this.database = database;
            this.first = first;
            this.sample = sample;
            beforeUpgrade = first;
            latest = first;
        }
    }

    /** Installs the triggers in each database that has tables. The clients must not have started. */
    public MigrationWatch(
            Testbed testbed,
            List<String> namespaces,
            Optional<SeededRows> seeded,
            List<String> smallTables,
            List<String> changedTables,
            Clock clock) {
        this.testbed = testbed;
        this.namespaces = namespaces;
        this.seeded = seeded;
        this.smallTables = smallTables;
        this.changedTables = changedTables;
        this.clock = clock;
        for (var database : Database.in(testbed, namespaces, (pod, why) -> gap("locks", pod, why))) {
            try {
                var sizes = TableSizes.atRest(database);
                if (!sizes.tables().isEmpty()) {
                    var sample = seeded.flatMap(_ -> sample(database));
                    database.query(Database.script("watch-locks.sql"));
                    watched.add(new WatchedDatabase(database, sizes, sample));
                }
            } catch (Database.Unanswered failed) {
                gap("locks", database.pod(), failed.getMessage());
            }
        }
    }

    private Optional<RowSample> sample(Database database) {
        try {
            return Optional.of(new RowSample(database));
        } catch (Database.Unanswered failed) {
            gap("changed rows", database.pod(), failed.getMessage());
            return Optional.empty();
        }
    }

    private void gap(String what, PodStatus pod, String why) {
        gaps.add(what + " were not examined in " + pod.name() + ": " + why);
    }

    @Override
    public Watch watch(Recorder recorder) {
        seeded.ifPresent(rows -> recorder.record(rows.entry(clock.nanos())));
        // A hook's pod may be deleted as soon as it has ended.
        var addresses = new PodListener() {
            @Override
            public void seen(PodStatus pod) {
                if (!pod.address().isEmpty()) {
                    podsByAddress.put(pod.address(), pod.id());
                }
            }

            @Override
            public void gone(PodStatus pod) {}

            @Override
            public void missed(String why) {}
        };
        var subscriptions = namespaces.stream()
                .map(namespace -> testbed.cluster().watchPods(namespace, addresses))
                .toList();
        return new Watch() {
            @Override
            public void beforeFault(BlastRadius hit) {
                each("lost rows", one -> {
                    one.beforeUpgrade = one.first.underLoad(one.database);
                    one.latest = one.beforeUpgrade;
                });
                each("changed rows", one -> one.sample.ifPresent(RowSample::ignoreRoutine));
                upgradeBegan = clock.nanos();
            }

            @Override
            public void beforeEnd() {
                each("lost rows", one -> recordLostRows(one, recorder));
                var compared = new HashSet<SeededRows.TableName>();
                each(
                        "changed rows",
                        one -> one.sample.ifPresent(sample -> {
                            recordChangedRows(one, sample, recorder);
                            one.first
                                    .tables()
                                    .forEach(table ->
                                            compared.add(new SeededRows.TableName(one.database.name(), table.name())));
                        }));
                recordNotCompared(compared, recorder);
            }

            @Override
            public void close() {
                subscriptions.forEach(Subscription::close);
                if (upgradeBegan == Long.MAX_VALUE) {
                    return;
                }
                each("locks", one -> recordLocks(one, recorder));
                coverage().forEach(what -> recorder.record(new RunEvent.NotTested(clock.nanos(), what)));
            }
        };
    }

    private void each(String what, Consumer<WatchedDatabase> look) {
        for (var one : watched) {
            try {
                look.accept(one);
            } catch (Database.Unanswered failed) {
                gap(what, one.database.pod(), failed.getMessage());
            }
        }
    }

    private List<String> coverage() {
        if (!gaps.isEmpty()) {
            return List.copyOf(gaps);
        }
        return List.of(
                watched.isEmpty()
                        ? "locks were not examined, because no PostgreSQL with tables was found"
                        : watched.stream()
                                .map(one -> one.database.pod().name())
                                .distinct()
                                .collect(Collectors.joining(", ", "locks were examined only in PostgreSQL (", ")")));
    }

    /** New rows can hide a deletion. Where the application deletes rows all the time, only a smaller table counts. */
    private void recordLostRows(WatchedDatabase one, Recorder recorder) {
        var now = one.latest.underLoad(one.database);
        for (var table : one.latest.tables()) {
            var routine = one.first.withId(table.id()).filter(was -> one.beforeUpgrade.deletedFrom(was) > 0);
            var lost = Math.max(now.shrinkageOf(table), routine.isPresent() ? 0 : now.deletedFrom(table));
            if (lost > 0) {
                // The clients may delete their own rows, so their table must have fewer than the seed added.
                var ofSeed = seededRows(one.database, table.name())
                        .filter(rows -> routine.isEmpty() || table.rows() - lost < rows);
                recorder.record(new MigrationEvent.RowsLost(
                        clock.nanos(), table.name(), lost, ofSeed.isPresent() && !lists(changedTables, table.name())));
            }
        }
        one.latest = now;
    }

    private void recordChangedRows(WatchedDatabase one, RowSample sample, Recorder recorder) {
        sample.changes()
                .forEach(change -> one.first
                        .withId(change.column().table())
                        .map(TableSizes.TableSize::name)
                        .filter(table -> seededRows(one.database, table).isPresent())
                        .ifPresent(table -> recorder.record(new MigrationEvent.SampleChanged(
                                clock.nanos(),
                                table,
                                change.column().name(),
                                change.rows(),
                                !lists(changedTables, table)))));
    }

    /** Begins with the seed's tables, because their database may never have been watched. */
    private void recordNotCompared(Set<SeededRows.TableName> compared, Recorder recorder) {
        seeded.stream()
                .flatMap(seed -> seed.rows().keySet().stream())
                .filter(name -> !compared.contains(name))
                .map(SeededRows.TableName::table)
                .filter(table -> !lists(changedTables, table))
                .forEach(table -> recorder.record(new MigrationEvent.SeedNotCompared(clock.nanos(), table)));
    }

    /** A table that the reference lacks has no rows in production yet. */
    private void recordLocks(WatchedDatabase one, Recorder recorder) {
        var found = one.database.query(Database.script("read-locks.sql"));
        if (!found.path("watched").asBoolean()) {
            gap(
                    "locks",
                    one.database.pod(),
                    "the server has lost the harness's triggers or their records, or counts no scans");
        }
        for (var lock : found.path("locks")) {
            one.beforeUpgrade
                    .withId(lock.path("relation").asLong())
                    .filter(any -> moment(lock.path("ended")) >= upgradeBegan)
                    .ifPresent(table -> recorder.record(new MigrationEvent.TableLocked(
                            clock.nanos(),
                            moment(lock.path("began")),
                            moment(lock.path("ended")),
                            table.name(),
                            lock.path("mode").asString(),
                            lock.path("command").asString(),
                            lock.path("rewrote").asBoolean(),
                            podsByAddress.getOrDefault(lock.path("client").asString(""), ""),
                            data(one.database, table.name()))));
        }
    }

    private MigrationEvent.TableData data(Database database, String table) {
        if (seededRows(database, table).isPresent()) {
            return MigrationEvent.TableData.SEEDED;
        }
        return lists(smallTables, table) ? MigrationEvent.TableData.SMALL : MigrationEvent.TableData.UNKNOWN;
    }

    private Optional<Long> seededRows(Database database, String table) {
        return seeded.map(seed -> seed.rows().get(new SeededRows.TableName(database.name(), table)));
    }

    private static boolean lists(List<String> tables, String table) {
        return tables.contains(table) || tables.contains("public." + table);
    }

    /** A testbed's pods have this machine's clock. */
    private long moment(JsonNode epochMicros) {
        var then = Instant.EPOCH.plus(epochMicros.asLong(), ChronoUnit.MICROS);
        return clock.nanos() - Duration.between(then, clock.wallTime()).toNanos();
    }
}
