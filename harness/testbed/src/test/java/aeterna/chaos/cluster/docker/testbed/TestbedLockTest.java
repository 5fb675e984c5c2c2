package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Provider.ReservedFor;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestbedLockTest {
    @TempDir
    private Path folder;

    @Test
    void oneAtATimeAndAgainAfterwards() {
        try (var first = TestbedLock.take(folder, "t", ReservedFor.WORK, Timekeeper.system())) {
            assertThat(first).isNotNull();
            assertThatThrownBy(() -> TestbedLock.take(folder, "t", ReservedFor.WORK, Timekeeper.system()))
                    .isInstanceOf(Problem.class)
                    .hasMessage("another run is using the testbed t (process "
                            + ProcessHandle.current().pid() + ")");
            TestbedLock.take(folder, "other", ReservedFor.WORK, Timekeeper.system())
                    .close();
        }
        TestbedLock.take(folder, "t", ReservedFor.WORK, Timekeeper.system()).close();
    }

    @Test
    void whoOnlyUndoesIsWaitedFor() throws Exception {
        var undoing = TestbedLock.take(folder, "t", ReservedFor.UNDO, Timekeeper.system());
        assertThat(folder.resolve("t.lock")).hasContent(ProcessHandle.current().pid() + " undoing");
        var waiting = CompletableFuture.supplyAsync(
                () -> TestbedLock.take(folder, "t", ReservedFor.WORK, Timekeeper.system()));
        assertThatThrownBy(() -> waiting.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        undoing.close();
        waiting.get(20, TimeUnit.SECONDS).close();
    }
}
