package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.MigrationRivals.EXCEPTION;
import static aeterna.chaos.audit.cause.MigrationRivals.TIMEOUT;
import static aeterna.chaos.audit.cause.MigrationRivals.hook;
import static aeterna.chaos.audit.cause.MigrationRivals.lock;
import static aeterna.chaos.audit.cause.MigrationRivals.rollOut;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.PodState.PodStep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MigrationCausesTest {
    private final Scene scene = new Scene();

    private static String text(Explanation found) {
        return found.cause().map(cause -> cause.id() + ": " + cause.text()).orElse("");
    }

    private Explanation of(String id) {
        return Rivals.first(id).twins().explain(scene, false);
    }

    @Test
    void aLockHasItsJobItsTableAndBothDurations() {
        var found = of("migration-locks-table");

        assertThat(text(found)).contains("Job migrate", "15 s", "orders for 11 s", "AccessExclusiveLock");
        assertThat(found.events())
                .extracting(event -> event.after().toMillis())
                .containsSubsequence(500L, 3_000L, 14_000L, 15_000L);
    }

    @Test
    void aFailedJobHasItsException() {
        assertThat(text(of("job-failed"))).contains("Job migrate", "exit code 1", EXCEPTION);
    }

    @ParameterizedTest
    @CsvSource({"web-new1, The init container main of Deployment web", "web-1, A migration"})
    void onlyANewPodIsNamedAsTheSender(String pod, String sender) {
        scene.workload("web", 1).upgrading(VersionRivals.NEW_IMAGE);
        scene.successor("web", "b").is(1, PodStep.INITIALIZING).is(16, PodStep.READY);

        assertThat(text(scene.add(lock(3, 14, pod)).failing(3, 15, TIMEOUT).outage()))
                .startsWith("migration-locks-table: " + sender + " blocked");
    }

    @Test
    void aLockDoesNotExplainAnOutageThatBeganBeforeIt() {
        hook(scene).ends(15, 0);

        assertThat(text(scene.add(lock(5, 14, "migrate-1"))
                        .failing(1, 15, TIMEOUT)
                        .outage()))
                .isEmpty();
    }

    @Test
    void aJobIsNotBlamedForTheWritesThatOnlyItsTimeLacks() {
        hook(scene).ends(5, 0);

        assertThat(text(scene.lost(1, 3))).isEmpty();
    }

    private void startWithMigration() {
        scene.workload("web", 2).upgrading(VersionRivals.NEW_IMAGE);
        scene.successor("web", "b")
                .is(0.5, PodStep.CREATING)
                .initializes(2, "migrate")
                .is(8, PodStep.UNREADY)
                .is(16, PodStep.READY);
        scene.pod("web-1").stops(16.1, 19, 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5   | The init container migrate of a new pod of Deployment web removed
        7.5 | A new pod of Deployment web, before it was Ready, removed
        12  | The container main of a new pod of Deployment web, before it was Ready, removed
        """)
    void aLossWhileAPodStartsNamesItsContainerOnlyIfNoOtherMayHaveRun(double until, String expected) {
        startWithMigration();

        assertThat(text(scene.lost(-5, until))).startsWith("migration-loses-data: " + expected);
    }

    @ParameterizedTest
    @CsvSource({"-5, 0.2", "-5, 16.05", "-5, 30", "3, 5"})
    void aStartIsNotBlamedForALossAtAnotherTime(double from, double until) {
        startWithMigration();

        assertThat(text(scene.lost(from, until))).doesNotContain("migration");
    }

    @Test
    void aLossShowsTheStatementThatTheStoreLogged() {
        startWithMigration();
        scene.workload("db", 1).pod("db-1").logs(4, 4, "migrating the data: drop column item");

        var found = scene.lost(-5, 5);

        assertThat(text(found)).startsWith("migration-loses-data");
        assertThat(found.logLines()).singleElement().asString().endsWith("drop column item");
    }

    @Test
    void aStartIsNotBlamedBesideARestartedStore() {
        startWithMigration();
        scene.workload("db", 1).pod("db-1").restarts(4, 1, "Error").is(5, PodStep.READY);

        assertThat(text(scene.lost(-5, 5))).doesNotContain("migration");
    }

    @Test
    void aStartIsNotBlamedForRecordsThatWereReadAfterIt() {
        startWithMigration();
        var read = Scene.at(14);
        scene.add(new Op(
                "reader",
                Op.Kind.READ,
                Op.Connection.NEW,
                read,
                read,
                read + 1000,
                Op.Outcome.OK,
                "key40",
                "",
                "",
                0,
                Op.ReadResult.FOUND));

        assertThat(text(scene.lost(-5, 5))).doesNotContain("migration");
    }

    @Test
    void aJobThatHasEndedLeavesTheLossToTheStartingPod() {
        hook(scene).ends(5, 0);
        rollOut(scene, 5.5);

        assertThat(text(scene.lost(-5, 6.5)))
                .contains("a new pod of Deployment web")
                .doesNotContain("Job");
    }

    @Test
    void aJobIsNotBlamedForALossWhileAPodWasReplaced() {
        hook(scene).ends(9, 0);
        rollOut(scene, 1);

        assertThat(text(scene.lost(-5, 5))).doesNotContain("migration");
    }

    @ParameterizedTest
    @CsvSource({"Job migrate failed, true", "no progress for 40 s: Deployment web, false"})
    void besideARolloutOnlyTheAwaitedJobIsTheCause(String stuck, boolean blamed) {
        hook(scene).ends(38, 1);
        scene.successor("web", "b").is(1, PodStep.UNREADY);

        assertThat(text(scene.stuck(stuck)).startsWith("job-failed")).isEqualTo(blamed);
    }

    @Test
    void oldPodsThatFailDuringAJobNameItAndTheirError() {
        hook(scene).ends(5, 0);
        rollOut(scene, 12);
        scene.pod("web-1").logs(3, 15, EXCEPTION);

        assertThat(text(scene.failing(3, 15, "HTTP 500").outage()))
                .startsWith("old-version-fails")
                .contains("Job migrate", EXCEPTION);
    }
}
