package aeterna.chaos.client.http;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.time.SimulatedTime;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import okhttp3.Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordChangesTest {
    private final SimulatedTime time = new SimulatedTime();
    private final RecordFields fields = new RecordFields(HttpPlanKeys.plan(
            "",
            TestClients.parse("user", "http: web, write: {form: {ref: '${id}'}}, read: '/${id}'")
                    .arguments()));
    private final RecordChanges changes = new RecordChanges(fields, time);

    private Optional<String> read(String key, String members) {
        var answer = new HttpAnswer(200, Headers.of(), ("{'ref': '" + key + "', " + members + "}").replace('\'', '"'));
        return changes.read(key, fields.of(key, key, answer, answer.json()))
                .map(change -> change.field().path());
    }

    private Optional<String> write(String key, String members) {
        changes.acknowledged(key);
        return read(key, members);
    }

    private void baseline(String members) {
        IntStream.range(0, 5).forEach(number -> write("key" + number, members));
        changes.endBaseline();
    }

    @Test
    void aChangeOfAllOldRecordsDuringAnOutageIsNoAgeing() {
        baseline("'tax': 7");
        time.pass(ofSeconds(30));
        assertThat(read("key0", "'tax': null")).contains("tax");
        assertThat(write("later", "'tax': 7")).isEmpty();
        time.pass(ofSeconds(10));
        assertThat(read("key1", "'tax': null")).contains("tax");
    }

    @Test
    void aRecordThatWasNeverReadNeedsTheUsualStatusButNotTheUsualDate() {
        baseline("'status': 'paid', 'day': '2030-01-01'");
        changes.acknowledged("last");
        time.pass(ofSeconds(30));
        assertThat(read("last", "'status': 'paid', 'day': '2030-01-02'")).isEmpty();
        assertThat(read("last", "'status': 'new', 'day': '2030-01-02'")).contains("status");
    }

    @Test
    void aFieldThatOnlyANewVersionShowsMayDisappearButNotChange() {
        baseline("'tax': 7");
        write("later", "'tax': 7, 'currency': 'EUR'");
        assertThat(read("later", "'tax': 7")).isEmpty();
        assertThat(read("later", "'currency': 'EUR'")).contains("tax");
        assertThat(read("later", "'tax': 7, 'currency': 'USD'")).contains("currency");
    }

    @Test
    void aStaleFirstReadingIsReplaced() {
        baseline("'status': 'paid', 'version': 2");
        write("later", "'status': 'new', 'version': 1");
        assertThat(read("later", "'status': 'paid', 'version': 2, 'added': 1")).isEmpty();
        assertThat(read("later", "'status': 'new', 'version': 1")).contains("status");
    }

    @Test
    void aLargeRecordHasABoundedNumberOfChecksumsAndStillShowsAChange() {
        var members = IntStream.range(0, 2000)
                .mapToObj(number -> "'" + Placeholder.LETTERS.of("k" + number) + "': '" + "x".repeat(30) + "'")
                .collect(Collectors.joining(","));
        baseline(members + ", 'last': 1");
        assertThat(read("key0", members + ", 'last': 2")).isPresent();
        assertThat(fields.all()).hasSize(RecordFields.MOST_FIELDS + 1);
    }

    /** Jobs that are done at once. Every one that the test selects ends in the other state. */
    private List<String> unfinished(String other, IntPredicate selected) {
        IntStream.range(0, 60).forEach(number -> write("key" + number, "'status': 'done'"));
        changes.endBaseline();
        IntFunction<String> members = number -> "'status': '" + (selected.test(number) ? other : "done") + "'";
        IntStream.range(60, 600).forEach(number -> write("key" + number, members.apply(number)));
        return IntStream.range(60, 600)
                .mapToObj(number -> read("key" + number, members.apply(number)))
                .flatMap(Optional::stream)
                .toList();
    }

    @Test
    void aRareOutcomeThatTheWarmUpMissedIsAcceptedAndNamed() {
        assertThat(unfinished("cancelled", number -> number % 50 == 0)).isEmpty();
        assertThat(changes.ambiguity()).contains("accepts both 'done' and 'cancelled' as the final 'status'");
    }

    @Test
    void aRareFailureIsNoOutcome() {
        assertThat(unfinished("failed", number -> number % 50 == 0)).hasSize(10);
    }

    @Test
    void jobsThatOnlyTheFaultCancelledAreUnfinished() {
        assertThat(unfinished("cancelled", number -> number == 61)).hasSize(1);
    }

    @Test
    void rareCancellationsDoNotHideThoseOfTheFault() {
        assertThat(unfinished("cancelled", number -> number < 70 || number == 500))
                .hasSize(11);
    }

    @Test
    void aLaterJobMayHaveAnotherWorkerAndMoreAttempts() {
        IntStream.range(0, 5).forEach(number -> write("key" + number, "'worker': null, 'attempts': 0"));
        time.pass(ofSeconds(5));
        IntStream.range(0, 5).forEach(number -> read("key" + number, "'worker': 'jobs-0', 'attempts': 1"));
        changes.endBaseline();

        assertThat(write("later", "'worker': null, 'attempts': 0")).isPresent();
        assertThat(read("later", "'worker': 'jobs-1', 'attempts': 2")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "stage, \"queued\", \"done\", \"rejected\", true",
        "step, \"in-progress\", \"signed-off\", \"put-aside\", true",
        "outcome, \"accepted\", \"accepted\", \"declined\", true",
        "result, null, \"ok\", \"skipped\", true",
        "paid, true, true, false, true",
        "status, 2, 2, 4, true",
        "zone, \"zone-a\", \"zone-a\", \"zone-b\", false",
        "worker, \"none\", \"jobs-0\", \"jobs-1\", false",
        "attempts, 0, 1, 2, false"
    })
    void aStateIsKnownByItsValues(String name, String first, String usual, String other, boolean state) {
        var field = "'" + name + "': ";
        IntStream.range(0, 5).forEach(number -> write("key" + number, field + first));
        time.pass(ofSeconds(5));
        IntStream.range(0, 5).forEach(number -> read("key" + number, field + usual));
        changes.endBaseline();

        IntStream.range(5, 50).forEach(number -> write("key" + number, field + other));
        assertThat(read("key49", field + other).isPresent()).isEqualTo(state);
    }

    @Test
    void aJobMayFillInItsResultFromAStateOfAnyName() {
        baseline("'state': 'SUCCESS', 'error': null");
        write("later", "'state': 'HANDED_OVER', 'result': null, 'error': null");
        assertThat(read("later", "'state': 'SUCCESS', 'result': 'sent', 'error': null"))
                .isEmpty();
        assertThat(changes.ambiguity()).isEmpty();
        assertThat(read("key0", "'state': 'SUCCESS', 'error': 'disk full'")).contains("error");
    }

    @Test
    void aStateThatRecordsLeaveIsNotNamedAsAFinalOne() {
        write("early", "'state': 'HANDED_OVER'");
        baseline("'state': 'SUCCESS'");
        write("later", "'state': 'HANDED_OVER'");
        read("early", "'state': 'SUCCESS'");
        assertThat(changes.ambiguity()).isEmpty();
        assertThat(read("later", "'state': 'HANDED_OVER'")).contains("state");
    }

    @Test
    void jobsThatOutlastTheWarmUpAreJudgedByWhereMostOfThemEnd() {
        IntStream.range(0, 6).forEach(number -> write("key" + number, "'state': 'PENDING', 'result': null"));
        time.pass(ofSeconds(8));
        IntStream.range(0, 6).forEach(number -> read("key" + number, "'state': 'STARTED', 'result': null"));
        changes.endBaseline();
        time.pass(ofSeconds(30));

        for (var number = 0; number < 5; number++) {
            assertThat(read("key" + number, "'state': 'SUCCESS', 'result': 'sent'"))
                    .isEmpty();
        }
        assertThat(changes.ambiguity()).isEmpty();
        assertThat(read("key5", "'state': 'STARTED', 'result': null")).contains("state");
    }

    @ParameterizedTest
    @CsvSource({"1, true", "10, false"})
    void aSampleOfOlderRecordsShowsWhereJobsEndUnlessFewGetThere(int oneIn, boolean known) {
        IntStream.range(0, 60).forEach(number -> write("key" + number, "'state': 'queued'"));
        time.pass(ofSeconds(8));
        IntStream.range(0, 60).forEach(number -> read("key" + number, "'state': 'running'"));
        changes.endBaseline();
        IntStream.range(60, 200).forEach(number -> write("key" + number, "'state': 'running'"));

        for (var number = 190; number > 100; number--) {
            read("key" + number, number % oneIn == 0 ? "'state': 'done'" : "'state': 'running'");
        }

        assertThat(changes.ambiguity().isEmpty()).isEqualTo(known);
    }
}
