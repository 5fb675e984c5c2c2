package aeterna.chaos.workload.checks;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.prometheus.PromqlApi;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.time.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryCheckTest {

    private static List<PromqlApi.SeriesValue> series(String labels, int age) {
        return Stream.of(labels.split(" ", -1))
                .map(label -> label.split("=", -1))
                .map(label -> new PromqlApi.SeriesValue(
                        new TreeMap<>(Map.of(label[0], label[1])), 0, Duration.ofSeconds(age)))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "pod=a pod=b, pod=a pod=b, 5, HELD",
        "pod=a pod=b, pod=a pod=c, 5, HELD",
        "pod=a pod=b, pod=a, 5, VOID",
        "queue=a queue=b, queue=a queue=c, 5, VOID",
        "queue=a, queue=a queue=c, 5, HELD",
        "pod=a pod=b, pod=a pod=b, 59, VOID"
    })
    void aPassNeedsEverySeriesAndASampleFromAfterTheFault(String before, String after, int age, Verdict verdict)
            throws Exception {
        var answers = List.of(series(before, age), series(after, age)).iterator();
        var check =
                new CheckSchedule("q", new QueryCheck(answers::next, 0, 1), Duration.ofSeconds(5), Optional.empty());
        var time = new SimulatedTime();
        var entries = new ArrayList<Entry>(List.of(Histories.began()));
        try (var running = check.start(time, entries::add)) {
            entries.add(Histories.injecting(time.nanos()));
            time.pass(Duration.ofSeconds(30));
            entries.add(new Entry.PhaseBegan(time.nanos(), Phase.READ_BACK));
            running.readBack();
            time.pass(Duration.ofSeconds(1));
        }

        assertThat(Promises.checkPassesAtEnd("q").judge(new History(entries)).verdict())
                .isEqualTo(verdict);
    }
}
