package aeterna.chaos.check.data;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Reasons;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op.Outcome;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoAcknowledgedWriteLostTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Histories histories = new Histories().client(Histories.writer("w", Duration.ofMillis(100)));

    private Finding judge() {
        return Promises.noAcknowledgedWriteLost().judge(histories.history());
    }

    @Test
    void acceptsThatEverythingAcknowledgedIsThere() {
        histories.ok(0, 2).ops(2, 4, Outcome.UNKNOWN, SECOND).fail(4, 5).ops(5, 6, Outcome.SHED, Duration.ZERO);
        histories.readBack("primary", true, Map.of("w-0", 1, "w-1", 1, "w-2", 1));
        assertThat(judge().verdict()).isEqualTo(Verdict.HELD);
        assertThat(Reasons.full(judge())).isEqualTo("all 2 acknowledged writes were read back");
        var ledger = Ledger.of(histories.history());
        assertThat(ledger.acknowledged()).containsExactly("w-0", "w-1");
        assertThat(ledger.unknown()).containsExactly("w-2", "w-3");
        assertThat(ledger.lost()).isEmpty();
        assertThat(ledger.duplicated()).isEmpty();
        assertThat(ledger.stale()).isEmpty();
        assertThat(ledger.resurrected()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "shop/db, false, VOID",
        "shop/files, true, VOID",
        "shop/web, false, VOID",
        "shop/web, true, HELD",
        "shop/metrics, false, HELD"
    })
    void dataOnSparedStorageIsNotProvenDurable(String workload, boolean interchangeable, Verdict expected) {
        var calls = Map.of("shop/web", Set.of("shop/db", "shop/files"), "shop/files", Set.of("kube-system/coredns"));
        var spared = List.of(new Injected.SparedData(workload, interchangeable, "/data"));
        histories
                .add(new RunEvent.ConnectionsSeen(0, true, Set.of("shop/web"), calls, List.of()))
                .add(new Entry.Injecting(
                        0, new Injected(BlastRadius.none(), List.of(), List.of(), spared, Optional.empty())))
                .ok(0, 1)
                .readBack("primary", true, Map.of("w-0", 1));

        assertThat(judge().verdict()).isEqualTo(expected);
    }

    @Test
    void rejectsALostOneAndListsIt() {
        histories.ok(0, 3).readBack("primary", true, Map.of("w-0", 1, "w-2", 1));
        assertThat(judge().verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(Reasons.full(judge()))
                .isEqualTo("1 of 3 acknowledged writes are lost; written by client w; keys: w-1");
    }

    @Test
    void aStoreThatRestartedEmptyIsNotToldToExpireItsKeys() {
        histories.ok(0, 4).readBack("primary", true, Map.of("w-2", 1, "w-3", 1));
        assertThat(Reasons.full(judge())).contains("'expiry'");

        histories.act(100).pod(150, "db-0", "1", 1, "StatefulSet/db", false, false);
        assertThat(Reasons.full(judge())).startsWith("2 of 4").doesNotContain("'expiry'");
    }

    @Test
    void aLostOneIsLostEvenIfAReplicaStillHasIt() {
        histories.ok(0, 1).readBack("primary", true, Map.of()).readBack("replica", false, Map.of("w-0", 1));
        assertThat(judge().verdict()).isEqualTo(Verdict.BROKEN);
    }

    @Test
    void listsTenAtMost() {
        histories.ok(0, 30).readBack("primary", true, Map.of());
        assertThat(Reasons.full(judge())).contains("30 of 30").endsWith("and 20 more");
    }

    @Test
    void tellsDuplicatedStaleAndResurrectedApart() {
        histories.ok(0, 2).fail(2, 3);
        histories.readBack("primary", true, Map.of("w-0", 2, "w-1", 1, "w-2", 1));
        histories.readBack("replica", false, Map.of("w-0", 2));
        var ledger = Ledger.of(histories.history());
        assertThat(ledger.duplicated()).containsExactly("w-0");
        assertThat(ledger.stale()).containsExactly("w-1");
        assertThat(ledger.resurrected()).containsExactly("w-2");
        assertThat(judge().verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void oneClientsReadBackDoesNotSpeakForAnother() {
        histories.ok(0, 1).readBack("primary", true, Map.of("w-0", 1));
        histories.client(Histories.writer("v", Duration.ofMillis(100))).ok(0, 1);
        assertThat(judge().verdict()).isEqualTo(Verdict.VOID);
        assertThat(Reasons.full(judge())).isEqualTo("the writes of client v could not be read back");
    }

    @Test
    void noAcknowledgementProvesNothing() {
        histories.fail(0, 3).readBack("primary", true, Map.of());
        assertThat(judge().verdict()).isEqualTo(Verdict.VOID);
    }

    @Test
    void anUnknownWriteIsNeitherLostNorKept() {
        histories.ok(0, 1).ops(1, 2, Outcome.UNKNOWN, SECOND).readBack("primary", true, Map.of("w-0", 1));
        assertThat(judge().verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void aRecordIsUnreadableOnlyInAHealthyStack() {
        histories
                .ok(0, 2)
                .fail(2, 3)
                .readBack("primary", true, Map.of("w-0", 1, "w-1", Ledger.UNREADABLE, "w-2", Ledger.UNREADABLE));

        histories.looked(1000, false);
        assertThat(judge().verdict()).isEqualTo(Verdict.VOID);
        histories.looked(2000, true);
        assertThat(judge().because()).isEqualTo("1 record is unreadable, while others are served");
        assertThat(Ledger.of(histories.history()).resurrected()).isEmpty();
    }
}
