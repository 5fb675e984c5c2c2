package aeterna.chaos.observe.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.MigrationEvent.DataSeeded;
import aeterna.chaos.model.MigrationEvent.RowsLost;
import aeterna.chaos.model.MigrationEvent.SampleChanged;
import aeterna.chaos.model.MigrationEvent.SeedNotCompared;
import aeterna.chaos.model.MigrationEvent.TableData;
import aeterna.chaos.model.MigrationEvent.TableLocked;
import aeterna.chaos.model.RunEvent.NotTested;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The triggers and queries on a real server. The migrations are not a superuser's. */
@Tag("large")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MigrationWatchTest {
    /** A backend reports its counters when it ends, which may be after its client has. */
    private static final String FLUSH = "; select pg_stat_force_next_flush()";

    private static final String ROWS = "insert into orders select n, n from generate_series(1, %d) n";

    private final Clock clock = Timekeeper.system();
    private final List<Entry> entries = new ArrayList<>();
    private LocalPostgres server;
    private Optional<SeededRows> seeded;
    private List<String> smallTables;
    private List<String> changedTables;
    private String warmUp;

    private final FakeWorld world = new FakeWorld() {
        @Override
        public String exec(String namespace, String pod, String... command) {
            if (!command[2].equals(Database.SOCKETS)) {
                return server.run(List.of(command));
            }
            return pod.equals("app-1")
                    ? "0: 2 0 10000 1 01 4711 " + server.directory() + "/.s.PGSQL." + server.port() + "\n"
                    : "";
        }

        @Override
        public Subscription watchPods(String namespace, PodListener listener) {
            listener.seen(
                    new PodStatus("shop", "migrate", "", "Running", true, false, "", 0, "127.0.0.1", Map.of(), "", ""));
            return () -> {};
        }
    };

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        server = LocalPostgres.start(directory);
        server.sql("shop", "postgres", "create role app login; create database shop owner app");
    }

    @AfterAll
    void stop() {
        Optional.ofNullable(server).ifPresent(LocalPostgres::stop);
    }

    @BeforeEach
    void reset() {
        entries.clear();
        seeded = Optional.empty();
        smallTables = List.of();
        changedTables = List.of();
        warmUp = "select count(*) from orders";
        server.sql("shop", "shop", """
                drop function if exists information_schema.chaos_ddl cascade;
                drop schema if exists public cascade; create schema public authorization app; set role app;
                create table buyers (id int primary key);
                create table orders (id int primary key, total int, buyer int, note varchar(10))""");
    }

    private void migrate(String statements) {
        assertThat(server.sql("app", "shop", statements)).doesNotContain("WARNING");
    }

    private void upgrade(Testbed testbed, Runnable step) {
        try (var watch = new MigrationWatch(testbed, List.of("aeterna"), seeded, smallTables, changedTables, clock)
                .watch(entries::add)) {
            migrate(warmUp);
            watch.beforeFault(BlastRadius.none());
            step.run();
            watch.beforeEnd();
        }
    }

    private void upgrade(String statements) throws IOException {
        var log = server.directory().resolve("log");
        var earlier = Files.readString(log).length();
        upgrade(world.testbed(), () -> migrate(statements));
        assertThat(all(NotTested.class).map(NotTested::what))
                .containsExactly("locks were examined only in PostgreSQL (app-1)");
        assertThat(Files.readString(log).substring(earlier)).doesNotContain("could not examine");
    }

    private <T> Stream<T> all(Class<T> kind) {
        return entries.stream().filter(kind::isInstance).map(kind::cast);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "alter table orders add shipped date",
                "alter table orders add state int not null default 0; alter table orders alter state drop default",
                "alter table orders alter note type varchar(20); alter table orders drop total",
                "create index concurrently i on orders (total); drop index concurrently i",
                "alter table orders add constraint c check (total is not null) not valid;"
                        + " alter table orders validate constraint c; alter table orders alter total set not null",
                "alter table orders add constraint f foreign key (buyer) references buyers not valid;"
                        + " alter table orders validate constraint f",
                "begin; create table items (o int); insert into items select 1 where false; create index on items (o);"
                        + " alter table items add foreign key (o) references orders; commit",
                "create table items (o int); create index on items (o); alter table items alter o type bigint",
                "select count(*) from orders; begin; select count(*) from orders; alter table orders add x int; commit",
                "alter table orders add x int; update orders set x = 1",
                "begin; alter table orders add x int; update orders set x = 1 where id = 7; commit",
                "begin; create index on orders (total); rollback",
                "begin isolation level serializable; alter table orders add x int; drop schema public cascade; commit",
                "create temp table t (x int); create index on t (x)"
            })
    void aHarmlessMigrationIsNotReported(String statements) throws IOException {
        upgrade(statements);

        assertThat(all(TableLocked.class)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alter table orders alter total type bigint                    | AccessExclusiveLock   | ALTER TABLE  | true
            alter table orders add x float default random()               | AccessExclusiveLock   | ALTER TABLE  | true
            create index on orders (total)                                | ShareLock             | CREATE INDEX | false
            alter table orders alter total set not null                   | AccessExclusiveLock   | ALTER TABLE  | false
            alter table orders add check (total > 0)                      | AccessExclusiveLock   | ALTER TABLE  | false
            alter table orders add unique (total)                         | AccessExclusiveLock   | ALTER TABLE  | false
            alter table orders add foreign key (buyer) references buyers  | ShareRowExclusiveLock | ALTER TABLE  | false
            begin; alter table orders add constraint c check (total > 0) not valid; \
              alter table orders validate constraint c; commit            | AccessExclusiveLock   | ALTER TABLE  | false
            begin; alter table orders add x int; \
              update orders set x = 1; commit                             | AccessExclusiveLock   | ''           | false
            begin; alter table orders add x int; update orders set x = 1; \
              create table other (); commit                               | AccessExclusiveLock   | ''           | false
            begin; alter table orders add x int; set constraints all immediate; \
              update orders set x = 1; commit                             | AccessExclusiveLock   | ''           | false
            alter table orders rename to sales; \
              create index on sales (total)                               | ShareLock             | CREATE INDEX | false
            """)
    void aLockThatGrowsWithTheTableIsSeenWithAndWithoutRows(
            String statements, String mode, String command, boolean rewrote) throws IOException {
        for (var rows : List.of(0, 500)) {
            reset();
            migrate(ROWS.formatted(rows) + "; insert into buyers values (1); update orders set buyer = 1");

            upgrade(statements);

            assertThat(all(TableLocked.class))
                    .extracting(
                            TableLocked::table,
                            TableLocked::mode,
                            TableLocked::command,
                            TableLocked::rewrote,
                            TableLocked::pod,
                            TableLocked::data)
                    .containsExactly(tuple("orders", mode, command, rewrote, "shop/migrate", TableData.UNKNOWN));
        }
    }

    @Test
    void onlyTheTablesThatTheSeedFilledAreSeeded() throws IOException {
        migrate("insert into buyers values (1); create table states (id int)");
        seeded = Optional.of(
                SeededRows.of(world.testbed(), List.of("aeterna"), clock, () -> migrate(ROWS.formatted(40))));
        smallTables = List.of("public.states");
        warmUp = "create index on states (id)";

        upgrade("create index on orders (id); create index on buyers (id); create index on states (id)");

        assertThat(all(DataSeeded.class).map(DataSeeded::rows)).containsExactly(Map.of("orders", 40L));
        assertThat(all(TableLocked.class).map(TableLocked::data))
                .containsExactly(TableData.SEEDED, TableData.UNKNOWN, TableData.SMALL);
    }

    /** 50,000 rows are not counted under load. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            40    | false | delete from orders where id > 30; insert into orders select generate_series(100, 200) | 10
            40    | true  | delete from orders where id > 30; insert into orders select generate_series(100, 200) | 0
            50000 | true  | delete from orders where id > 49000                                                   | 1000
            50000 | false | truncate orders                                                                       | 50000
            40    | false | drop table orders                                                                     | 40
            50000 | false | alter table orders alter total type bigint; analyze orders                            | 0
            40    | false | alter table orders rename to sales                                                    | 0
            40    | false | create table copy as table orders; drop table orders; alter table copy rename to orders | 0
            """)
    void lostRowsAreShown(int rows, boolean deletesRoutinely, String statements, long lost) throws IOException {
        assumeCountersCanBeFlushed();
        migrate(ROWS.formatted(rows) + FLUSH);
        warmUp = (deletesRoutinely ? "delete from orders where id = 1" : warmUp) + FLUSH;

        upgrade(statements + FLUSH);

        assertThat(all(RowsLost.class).map(loss -> Map.entry(loss.table(), loss.rows())))
                .isEqualTo(lost == 0 ? List.of() : List.of(Map.entry("orders", lost)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | buyers        | delete from orders where id = 7   | true
            false | buyers        | drop table orders                 | true
            false | public.orders | delete from orders where id = 7   | false
            false | states        | delete from buyers                | false
            true  | buyers        | delete from orders where id = 101 | false
            true  | buyers        | delete from orders where id < 30  | true
            """)
    void aLossOfSeededRowsMustBeDeclared(boolean deletesRoutinely, String declared, String statements, boolean unproven)
            throws IOException {
        assumeCountersCanBeFlushed();
        seeded = Optional.of(
                SeededRows.of(world.testbed(), List.of("aeterna"), clock, () -> migrate(ROWS.formatted(40) + FLUSH)));
        changedTables = List.of(declared);
        migrate("insert into buyers values (1); insert into orders select generate_series(100, 104)" + FLUSH);
        warmUp = (deletesRoutinely ? "delete from orders where id = 100" : warmUp) + FLUSH;

        upgrade(statements + FLUSH);

        assertThat(all(RowsLost.class).map(RowsLost::unproven)).containsExactly(unproven);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            40    | update orders set total = total * 100 where id <= 7                     | orders.total 7
            40    | alter table orders drop total; alter table orders add total int         | orders.total 40
            50000 | update orders set total = -1                                            | orders.total 1000
            40    | alter table orders rename to sales; update sales set total = 0          | orders.total 40
            40    | delete from orders where id <= 3; insert into orders values (-1), (-2)  | orders 3
            40    | alter table orders alter id type uuid using md5(id::text)::uuid         | orders 40
            40    | alter table orders rename total to sum; update orders set sum = 0       | orders.total 40
            40    | alter table orders rename total to "Sum's"                              | ``
            40    | alter table orders rename total to old; \
                      alter table orders add total bigint; update orders set total = old    | ``
            40    | update orders set buyer = 1                                             | ``
            40    | update orders set note = 'shipped'                                      | ``
            40    | alter table orders alter total type numeric(12, 2), alter id type text  | ``
            40    | alter table orders drop total, add "t" int default 1                    | ``
            40    | update buyers set id = 2                                                | ``
            """)
    void aChangeOfSeededValuesIsSeenUnlessItFillsNullsOrIsRoutine(int rows, String statements, String changed)
            throws IOException {
        migrate("insert into buyers values (1)");
        var seed = "insert into orders select i, i, null, 'new' from generate_series(1, " + rows + ") i";
        seeded = Optional.of(SeededRows.of(world.testbed(), List.of("aeterna"), clock, () -> migrate(seed)));
        warmUp = "update orders set note = 'paid' where id % 2 = 0";

        upgrade(statements);

        assertChanged(changed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            40    | false | update events set t = t * 100 where t <= 7                 | events 7
            50000 | false | update events set t = -1                                   | events 1000
            40    | false | update events set t = null                                 | events 40
            40    | false | alter table events rename to log; update log set t = 0     | events 40
            40    | false | update events set paid = not paid                          | events 40
            40    | false | alter table events alter paid type boolean using not paid  | events 40
            40    | false | update events set filled = 1                               | events 40
            40    | true  | update events set t = -t where t % 2 = 1                   | events 40
            40    | false | alter table events rename t to u; \
                              alter table events alter u type int using 0              | events 40
            40    | false | alter table events rename t to u                           | ``
            50000 | false | select 1                                                   | ``
            40    | false | alter table events alter filled type int using 1           | ``
            40    | false | alter table events alter t type numeric(12, 2)             | ``
            40    | false | alter table events drop t, add id serial primary key       | ``
            """)
    void withoutAPrimaryKeyEveryRewrittenRowCounts(
            int rows, boolean updatesRoutinely, String statements, String changed) throws IOException {
        migrate("create table events (t int, filled int, key text, paid boolean)");
        var seed = "insert into events select i, null, 'new' || i, i % 2 = 0 from generate_series(1, " + rows + ") i";
        seeded = Optional.of(SeededRows.of(world.testbed(), List.of("aeterna"), clock, () -> migrate(seed)));
        warmUp = updatesRoutinely ? "update events set key = 'paid' where t % 2 = 0" : "insert into events values (0)";

        upgrade(statements);

        assertChanged(changed);
    }

    @ParameterizedTest
    @CsvSource({"buyers, true", "orders, false"})
    void aSeedThatCannotBeComparedIsRecordedUnlessItMayChange(String declared, boolean recorded) {
        seeded = Optional.of(
                SeededRows.of(world.testbed(), List.of("aeterna"), clock, () -> migrate(ROWS.formatted(40))));
        changedTables = List.of(declared);

        upgrade(world.testbed(), () -> server.sql("shop", "shop", "truncate information_schema.chaos_rows"));

        assertThat(all(SeedNotCompared.class).map(SeedNotCompared::table))
                .isEqualTo(recorded ? List.of("orders") : List.of());
        assertThat(all(NotTested.class).map(NotTested::what))
                .singleElement()
                .asString()
                .endsWith("the server has lost the sample");
    }

    @Test
    void aSeedInADatabaseThatCannotBeWatchedIsNotCompared() {
        seeded = Optional.of(
                SeededRows.of(world.testbed(), List.of("aeterna"), clock, () -> migrate(ROWS.formatted(40))));

        upgrade(new ForeignTestbed(world), () -> migrate("update orders set total = 0"));

        assertThat(all(SeedNotCompared.class).map(SeedNotCompared::table)).containsExactly("orders");
    }

    private void assertChanged(String expected) {
        assertThat(String.join(
                        ", ",
                        all(SampleChanged.class)
                                .map(one -> one.subject() + " " + one.rows())
                                .toList()))
                .isEqualTo(expected);
        assertThat(all(SampleChanged.class)).allMatch(SampleChanged::unproven);
        assertThat(all(SeedNotCompared.class)).isEmpty();
    }

    private void assumeCountersCanBeFlushed() {
        assumeTrue(
                server.sql("app", "shop", "select to_regproc('pg_stat_force_next_flush')")
                        .contains("flush"),
                "needs PostgreSQL 15");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "drop event trigger chaos_ddl_end",
                "truncate information_schema.chaos_locks",
                "drop table information_schema.chaos_locks"
            })
    void aDamagedWatchFailsNoMigrationAndSaysSo(String damage) {
        upgrade(world.testbed(), () -> {
            server.sql("shop", "shop", damage);
            migrate("create index on orders (total)");
        });

        assertThat(all(NotTested.class).map(NotTested::what))
                .singleElement()
                .asString()
                .startsWith("locks were not examined in app-1");
    }

    @Test
    void anExistingClusterIsNotTouched() {
        upgrade(new ForeignTestbed(world), () -> migrate("create index on orders (total)"));

        assertThat(all(TableLocked.class)).isEmpty();
        assertThat(all(NotTested.class).map(NotTested::what))
                .singleElement()
                .asString()
                .startsWith("locks were not examined");
    }
}
