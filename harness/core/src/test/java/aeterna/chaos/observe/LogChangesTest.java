package aeterna.chaos.observe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.TimedLine;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.Diagnostic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The fault comes at 10 s, and the clients stop at 60 s. */
class LogChangesTest {
    private final FakeCluster cluster = new FakeCluster();

    private LogChangesTest logs(String pod, int second, String line) {
        if (!cluster.timedLogs.containsKey(pod)) {
            cluster.pod(pod, "node-1", Map.of());
        }
        cluster.timedLogs
                .computeIfAbsent(pod, any -> new ArrayList<>())
                .add(new TimedLine(Histories.began().wallTime().plusSeconds(second), line));
        return this;
    }

    private List<Diagnostic.LogLine> found(LogChanges.PodLog... kept) {
        var mask = new SecretMask();
        mask.add("password", "hunter2");
        return new LogChanges(cluster, "aeterna", mask)
                .since(new Histories().act(10_000).end(60_000).history(), List.of(kept)).stream()
                        .flatMap(entry -> ((Diagnostic.NewLogLines) entry).lines().stream())
                        .toList();
    }

    @Test
    void aLineIsNewUnlessOnlyItsNumbersAre() {
        logs("web-1", 5, "12:00:05 GET /items/a1 200 3ms")
                .logs("web-1", 11, "12:00:11 GET /items/b7 200 9ms")
                .logs("web-1", 12, "retrying")
                .logs("web-1", 13, "12:00:13 GET /items/c2 503 1ms")
                .logs("web-1", 14, "12:00:14 GET /items/d4 503 2ms")
                .logs("web-1", 70, "after the clients stopped");
        assertThat(found())
                .extracting(line -> line.count() + " " + line.text())
                .containsExactly("2 12:00:13 GET /items/c2 503 1ms", "1 retrying");
    }

    @Test
    void aCrashLoopKeepsTheLinesOfItsEarlierRunsAndCountsEachOnce() {
        logs("web-1", 40, "FATAL wrong password").logs("web-1", 61, "FATAL wrong password");
        var runs = IntStream.of(20, 40)
                .mapToObj(second ->
                        new TimedLine(Histories.began().wallTime().plusSeconds(second), "FATAL wrong password"))
                .toList();

        assertThat(found(new LogChanges.PodLog(cluster.pods.get("web-1"), runs)))
                .extracting(Diagnostic.LogLine::count)
                .containsExactly(2);
    }

    @Test
    void credentialsAndControlCharactersAreRemoved() {
        logs("web-1", 11, "\u001b[31mcannot reach postgres://app:s3cret@db/shop\u001b[0m with hunter2, token=abc");
        assertThat(found())
                .extracting(Diagnostic.LogLine::text)
                .containsExactly("cannot reach postgres://app:[redacted]@db/shop with [redacted], token=[redacted]");
    }

    @Test
    void aJsonLineIsComparedAndShownByItsMessage() {
        var wrapped = "{'level':'info','msg':'record','pod':'" + "x".repeat(300)
                + "','record':{'log_time':'12:00','error_severity':'%s','message':'%s','user':'app'}}";
        logs("db-1", 5, wrapped.formatted("LOG", "checkpoint complete").replace('\'', '"'))
                .logs(
                        "db-1",
                        11,
                        wrapped.formatted("LOG", "checkpoint complete").replace('\'', '"'))
                .logs("db-1", 12, wrapped.formatted("FATAL", "too many clients").replace('\'', '"'))
                .logs("db-1", 13, "{\"msg\":\"login with hunter2\",\"token\":\"abc\",\"err\":{\"message\":\"denied\"}}")
                .logs("db-1", 14, "{\"status\":\"degraded\"}")
                .logs("db-1", 15, "{not JSON");

        assertThat(found())
                .extracting(Diagnostic.LogLine::text)
                .containsExactly(
                        "FATAL too many clients",
                        "login with [redacted]: denied",
                        "{\"status\":\"degraded\"}",
                        "{not JSON");
    }

    @Test
    void aRepeatedLineComesFirstAndStackFramesAreLeftOut() {
        logs("web-1", -30, "ERROR no connection").logs("web-1", 11, "ERROR no connection");
        for (var second = 12; second < 40; second++) {
            logs("web-1", second, "all connections are busy").logs("web-1", second, "\tat Pool.take()");
        }

        assertThat(found())
                .extracting(Diagnostic.LogLine::text)
                .containsExactly("all connections are busy", "ERROR no connection");
    }

    static Stream<Arguments> stackTraces() {
        return Stream.of(
                Arguments.of(
                        """
                    Internal Server Error: /api/orders/
                    Traceback (most recent call last):
                      File "/usr/lib/django/db/backends/utils.py", line 105, in _execute
                        return self.cursor.execute(sql, params)
                               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
                    psycopg.errors.UndefinedColumn: column "note" does not exist
                    LINE 1: SELECT "note" FROM "shop_order"
                                   ^

                    The above exception was the direct cause of the following exception:

                    Traceback (most recent call last):
                      File "/usr/lib/django/core/handlers/exception.py", line 55, in inner
                        raise dj_exc_value.with_traceback(traceback) from exc_value
                    shop.DoesNotExist: no such order
                    """,
                        List.of(
                                "psycopg.errors.UndefinedColumn: column \"note\" does not exist",
                                "shop.DoesNotExist: no such order",
                                "Internal Server Error: /api/orders/")),
                Arguments.of(
                        """
                    java.lang.IllegalStateException: no order
                    \tat shop.Orders.find(Orders.java:12)
                    Caused by: java.sql.SQLException: no column
                    \t... 12 common frames omitted
                    """,
                        List.of(
                                "java.lang.IllegalStateException: no order",
                                "Caused by: java.sql.SQLException: no column")),
                Arguments.of("""
                    panic: runtime error: invalid memory address
                    [signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x47f1d6]

                    goroutine 7 [running]:
                    panic({0x6a1e40, 0x8f0a10})
                    main.(*store).failOver(0x0, {0x7, 0x1})
                    \t/app/store.go:12 +0x16
                    main.main()
                    created by net/http.(*Server).Serve in goroutine 1
                    exit status 2
                    """, List.of("panic: runtime error: invalid memory address")),
                Arguments.of("""
                    node:events:497
                          throw er; // Unhandled 'error' event
                          ^

                    TypeError: order.note is undefined
                        at find (/app/orders.js:12:3)
                    Emitted 'error' event on Client instance at:
                      errno: -111,
                    }

                    Node.js v22.1.0
                    """, List.of("TypeError: order.note is undefined")),
                Arguments.of(
                        "{\"message\":\"failed\",\"exc_info\":\"Traceback (most recent call last):"
                                + "\\n  File \\\"a.py\\\"\\nKeyError: 'note'\"}",
                        List.of("failed: KeyError: 'note'")));
    }

    @ParameterizedTest
    @MethodSource("stackTraces")
    void ofAStackTraceOnlyTheMessagesAreKept(String log, List<String> messages) {
        log.lines().forEach(line -> logs("web-1", 11, line));

        assertThat(found()).extracting(Diagnostic.LogLine::text).isEqualTo(messages);
    }

    @Test
    void theErrorsOfAnOutageDoNotDisplaceAMigration() {
        logs("web-1", 11, "migrating: drop column note");
        for (var letter = 'a'; letter <= 'z'; letter++) {
            logs("web-1", 12, "ERROR " + letter + ": connection refused");
        }

        assertThat(found()).extracting(Diagnostic.LogLine::text).contains("migrating: drop column note");
    }
}
