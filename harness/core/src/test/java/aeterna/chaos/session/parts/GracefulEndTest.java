package aeterna.chaos.session.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.testbed.Machine;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GracefulEndTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void aSignalInterruptsWorkBetweenTwoExperiments() throws Exception {
        try (var end = new GracefulEnd(new PrintStream(err, true, StandardCharsets.UTF_8))) {
            var signal = end.interruptibly(() -> {
                var sent = CompletableFuture.runAsync(end::end);
                assertThatThrownBy(() -> Thread.currentThread().join(60_000)).isInstanceOf(InterruptedException.class);
                return sent;
            });
            assertThatThrownBy(() -> end.interruptibly(() -> "more")).isInstanceOf(Problem.class);
            end.close();
            signal.get(10, TimeUnit.SECONDS);
        }
    }

    @Test
    void aSignalRollsTheFaultOfAnAttemptBack(@TempDir Path folder) throws Exception {
        var rig = new Rig(folder);
        var signal = new CompletableFuture<CompletableFuture<Void>>();
        try (var end = new GracefulEnd(new PrintStream(err, true, StandardCharsets.UTF_8))) {
            rig.fault.freezing(rig.machines, "node-1").doing(() -> {
                signal.complete(CompletableFuture.runAsync(end::end));
                Thread.currentThread().join(60_000);
            });

            var result =
                    end.interruptibly(() -> rig.runner().run(rig.experiment().inject(rig.fault.untilServed())));

            assertThat(Thread.interrupted()).isTrue();
            assertThat(result.history().judged().reason()).isEqualTo(Reason.INTERRUPTED);
            assertThat(rig.machines.all()).allMatch(Machine::available);
        }
        signal.get().get(10, TimeUnit.SECONDS);
    }

    @Test
    void afterASignalNoScenarioBeginsAndTheReportIsAwaited() throws Exception {
        try (var end = new GracefulEnd(new PrintStream(err, true, StandardCharsets.UTF_8))) {
            end.refuseWhenEnding();
            var signal = CompletableFuture.runAsync(end::end);
            // A scenario that was under way would be ended first; here there is none.
            assertThatThrownBy(() -> {
                        while (!signal.isDone()) {
                            end.refuseWhenEnding();
                            Thread.onSpinWait();
                        }
                    })
                    .isInstanceOf(Problem.class)
                    .hasMessage("interrupted: the remaining scenarios were not run");
            assertThat(signal).isNotDone();
            end.close();
            signal.get(10, TimeUnit.SECONDS);
        }
        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("chaos: interrupted: rolling back the fault")
                .doesNotContain("the report was not written");
    }
}
