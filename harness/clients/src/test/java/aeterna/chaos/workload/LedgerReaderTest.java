package aeterna.chaos.workload;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.workload.Reader.Found;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class LedgerReaderTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final FakeTime time = new FakeTime();
    private final List<Entry> entries = new ArrayList<>(List.of(Histories.began()));
    private final Map<String, Integer> rows = new TreeMap<>();
    private final AtomicInteger reads = new AtomicInteger();
    private long stopped;

    private Workload writer(String name, Reader reader) {
        Connector storing = (key, deadline) -> {
            rows.put(key, 1);
            return Connector.Answer.ok().now();
        };
        return new OpenLoop(Histories.writer(name, ofMillis(100)), () -> storing, reader);
    }

    /** A store that does not show a client's first write while the condition holds. */
    private Reader hidingFirstWrite(BooleanSupplier hidden) {
        return prefix -> {
            reads.incrementAndGet();
            var visible = new TreeMap<>(rows);
            visible.keySet().removeIf(key -> !key.startsWith(prefix));
            if (hidden.getAsBoolean()) {
                visible.remove(new LedgerKeys(prefix).key(0));
            }
            return List.of(new Found("the store", true, visible));
        };
    }

    private Ledger readBack(Workload... writers) throws InterruptedException {
        var running = Workload.together(writers).start(time, entries::add);
        time.pass(ofSeconds(1));
        running.stop();
        stopped = time.nanos();
        try (var reader = LedgerReader.start(running, time, entries::add, TIMEOUT)) {
            time.until(TIMEOUT, ofMillis(10), reader::done);
        }
        return Ledger.of(new History(entries));
    }

    @Test
    void nothingIsReadTwiceWhenNothingIsMissing() throws InterruptedException {
        var ledger = readBack(writer("one", hidingFirstWrite(() -> false)));

        assertThat(ledger.complete()).isTrue();
        assertThat(reads).hasValue(1);
        assertThat(time.since(stopped)).isEqualTo(ofMillis(10));
    }

    @Test
    void aLaggingReplicaIsNoLoss() throws InterruptedException {
        BooleanSupplier lagging = () -> time.since(stopped).toSeconds() < 14;
        var ledger = readBack(writer("one", hidingFirstWrite(lagging)), writer("two", hidingFirstWrite(lagging)));

        assertThat(ledger.complete()).isTrue();
        assertThat(ledger.lost()).isEmpty();
        assertThat(time.since(stopped)).isLessThan(LedgerReader.LAG);
    }

    @Test
    void aKeyThatStaysMissingIsLostAfterABoundedTime() throws InterruptedException {
        assertThat(readBack(writer("one", hidingFirstWrite(() -> true))).lost()).hasSize(1);
        assertThat(time.since(stopped)).isBetween(LedgerReader.LAG, LedgerReader.LAG.plusSeconds(1));
        assertThat(entries).filteredOn(Entry.ReadBack.class::isInstance).hasSize(1);
    }

    @Test
    void retriesThatHangLeaveTheLossOnRecord() throws InterruptedException {
        var ledger = readBack(writer("one", hidingFirstWrite(() -> {
            if (reads.get() > 1) {
                throw FakeTime.hanging();
            }
            return true;
        })));

        assertThat(ledger.lost()).hasSize(1);
        assertThat(ledger.unread()).isEmpty();
        assertThat(time.since(stopped)).isLessThan(TIMEOUT);
    }

    @Test
    void storesThatHangOrFailHideNothingOfAnother() throws InterruptedException {
        var ledger = readBack(
                writer("hanging", prefix -> {
                    throw FakeTime.hanging();
                }),
                writer("failing", prefix -> {
                    throw new IOException("connection refused");
                }),
                writer("losing", hidingFirstWrite(() -> true)));

        assertThat(ledger.unread()).containsExactly("failing", "hanging");
        assertThat(ledger.lost()).hasSize(1);
        assertThat(new History(entries).all(Entry.ReadBack.class).map(Entry.ReadBack::at))
                .containsExactly(stopped);
        assertThat(new History(entries).all(Entry.Trouble.class).map(Entry.Trouble::what))
                .containsOnlyOnce("connection refused");
    }

    @Test
    void aReadBackThatAdvancesDoesNotPause() {
        var inSteps = new RunningTogether(List.of()) {
            @Override
            public List<Workload.Running> parts() {
                return List.of(this);
            }

            @Override
            public List<Entry.ReadBack> readBack() {
                reads.incrementAndGet();
                return List.of();
            }

            @Override
            public boolean mayFindMore() {
                return true;
            }

            @Override
            public long progress() {
                return Math.min(3, reads.get());
            }
        };

        try (var reader = LedgerReader.start(inSteps, time, entries::add, TIMEOUT)) {
            time.pass(ofMillis(1));

            assertThat(reads)
                    .as("three steps, and one attempt without progress")
                    .hasValue(4);
            assertThat(reader.done()).isFalse();
        }
    }
}
