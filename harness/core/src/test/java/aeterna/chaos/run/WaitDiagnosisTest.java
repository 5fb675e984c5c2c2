package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the components say when clients are not served within the promised 30 s. */
class WaitDiagnosisTest {
    @TempDir
    Path folder;

    private Rig rig;

    @BeforeEach
    void assemble() {
        rig = new Rig(folder);
        rig.unserved.add(saying("postgres", Wait.Relevance.SYMPTOM, "91 sessions wait for SyncRep"));
    }

    private Observer saying(String component, Wait.Relevance telling, String what) {
        return recorder -> {
            recorder.record(new Entry.Waiting(rig.time.nanos(), component, telling, what, ""));
            return () -> {};
        };
    }

    private Result run(Duration outage) {
        rig.fault.doing(() -> rig.service.fail(outage));
        return rig.runner().run(rig.experiment().inject(rig.fault));
    }

    private static List<Duration> asked(Result result) {
        var act = result.history().injectedAt().orElseThrow();
        return result.history()
                .all(Entry.Waiting.class)
                .map(waiting -> Duration.ofNanos(waiting.at() - act))
                .toList();
    }

    @Test
    void componentsAreAskedWhenThePromisedTimeHasPassed() {
        var result = run(Duration.ofSeconds(50));
        assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);

        assertThat(asked(result))
                .singleElement()
                .satisfies(after -> assertThat(after).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(31)));
    }

    @Test
    void thoseWhoAreServedInTimeNeedNoCause() {
        var result = run(Duration.ofSeconds(10));
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        assertThat(asked(result)).isEmpty();
    }

    @Test
    void whoIsNeverServedIsAskedAtEachPromisedLimitAndOnceMoreBeforeHealing() {
        rig.unserved.add(saying("postgres", Wait.Relevance.CAUSE, "a standby waits for a server that hangs"));
        var result = run(Duration.ofMinutes(30));
        assertThat(asked(result)).hasSize(6);
    }

    /** Its clients may be served all the while, by a stack that will not survive the next loss. */
    @Test
    void aStackThatIsNeverWholeAgainIsAskedWhy() {
        rig.fault.doing(() -> rig.steady = new SteadyCheck.Look(false, "1 of 2 stream"));
        var result = rig.runner().run(rig.experiment().inject(rig.fault));
        assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(asked(result)).hasSize(1);
        assertThat(result.because()).contains("still not fully redundant after ");
        assertThat(result.findings().stream().flatMap(finding -> finding.remarks().stream()))
                .anyMatch(remark -> remark.text().startsWith("1 of 2 stream"));
    }

    @Test
    void aFaultThatEndsBeforeTheLimitIsNotHeldUpByQuestions() {
        rig.fault.doing(() -> rig.service.fail(Duration.ofSeconds(20)));
        var held = rig.experiment().inject(rig.fault.holdFor(Duration.ofSeconds(10)));
        assertThat(asked(rig.runner().run(held))).isEmpty();
    }

    @Test
    void aComponentThatCannotSayIsNoTroubleOfTheRun() {
        rig.unserved.add(0, recorder -> {
            throw new IllegalStateException("no API server");
        });
        var result = run(Duration.ofSeconds(50));
        assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(asked(result)).hasSize(1);
        assertThat(result.history().all(Entry.Trouble.class).map(Entry.Trouble::what))
                .containsExactly("no API server");
    }

    @Test
    void anOutageThatOutlastsAShortFaultIsAskedAboutToo() {
        rig.fault.freezing(rig.machines, "node-1").doing(() -> rig.service.fail(Duration.ofSeconds(50)));
        var result = rig.runner().run(rig.experiment().inject(rig.fault.holdFor(Duration.ofSeconds(10))));
        assertThat(asked(result)).hasSize(1);
    }
}
