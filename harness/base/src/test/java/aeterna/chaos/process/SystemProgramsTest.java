package aeterna.chaos.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemProgramsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Programs programs = new SystemPrograms("/usr/bin:/bin");

    @TempDir
    private Path folder;

    @Test
    void bothStreamsAreReadLineByLine() {
        var lines = new ArrayList<String>();
        int exitCode = programs.run(Invocation.of("sh", "-c", "echo out; echo err >&2; exit 3"), lines::add);
        assertThat(exitCode).isEqualTo(3);
        assertThat(lines).containsExactly("out", "err");
    }

    @Test
    void bothStreamsAreKeptApart() {
        var output = programs.capture(Invocation.of("sh", "-c", "echo out; echo err >&2; pwd; echo $GREETING")
                .in(folder)
                .with("GREETING", "hello"));
        assertThat(output.out()).isEqualTo("out\n" + folder + "\nhello");
        assertThat(output.err()).isEqualTo("err");
        assertThat(output.ok()).isTrue();
    }

    @Test
    void aProgramThatIsNotThereIsAProblem() {
        assertThat(catchThrowable(() -> programs.capture(Invocation.of("no-such-program"))))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("no-such-program");
        assertThat(programs.find("no-such-program")).isEmpty();
        assertThat(programs.find("sh")).isPresent();
    }

    @Test
    void patienceEndsWithTheProgram() {
        Path pid = folder.resolve("pid");
        assertThat(catchThrowable(() -> programs.capture(Invocation.of("sh", "-c", "echo $$ >" + pid + "; sleep 600")
                        .atMost(Duration.ofSeconds(2)))))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("did not finish within 2.0 s");
        assertThat(gone(pid)).isTrue();
    }

    @Test
    void anInterruptEndsTheProgramAndItsChildren() throws InterruptedException {
        Path parent = folder.resolve("parent");
        Path child = folder.resolve("child");
        var thrown = new AtomicReference<Throwable>();
        var thread = new Thread(() -> thrown.set(catchThrowable(() -> programs.run(
                Invocation.of("sh", "-c", "sleep 600 & echo $! >" + child + "; echo $$ >" + parent + "; wait"),
                line -> {}))));
        thread.start();
        assertThat(Timekeeper.system().eventually(TIMEOUT, () -> Files.exists(parent) && Files.size(parent) > 0))
                .isTrue();
        thread.interrupt();
        thread.join(TIMEOUT.toMillis());
        assertThat(thrown.get()).isInstanceOf(CancellationException.class);
        assertThat(gone(parent)).isTrue();
        assertThat(gone(child)).isTrue();
    }

    @Test
    void aTimeoutShowsTheErrorsAndNoArgument() {
        var errors = new CopyOnWriteArrayList<String>();
        var login = Invocation.of("sh", "-c", "echo enter ABC >&2; sleep 600", "--secret=hunter2")
                .atMost(Duration.ofSeconds(2));

        assertThat(catchThrowable(() -> programs.capture(login, errors::add)))
                .hasMessageContaining("enter ABC")
                .hasMessageNotContaining("hunter2");
        assertThat(errors).contains("enter ABC");
    }

    @Test
    void aSupervisedProgramHasItsOwnOutputAndExitCode() {
        var output = programs.capture(Invocation.of("sh", "-c", "cat; echo out; echo err >&2; exit 3")
                .with(Invocation.LaunchOption.DIES_WITH_PARENT));

        assertThat(output).isEqualTo(new Output(3, "out", "err"));
    }

    /** Stands for the harness. */
    static final class SupervisingProcess {
        private SupervisingProcess() {}

        public static void main(String[] arguments) {
            new SystemPrograms("/usr/bin:/bin")
                    .capture(Invocation.of("sh", "-c", arguments[0]).with(Invocation.LaunchOption.DIES_WITH_PARENT));
        }
    }

    @Test
    void aSupervisedProgramDoesNotOutliveSigkill() throws IOException {
        var parent = folder.resolve("parent");
        var child = folder.resolve("child");
        var harness = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        SupervisingProcess.class.getName(),
                        "trap '' TERM; sleep 90 & echo $! >" + child + "; echo $$ >" + parent + "; wait")
                .start();
        try {
            assertThat(Timekeeper.system()
                            .eventually(TIMEOUT.multipliedBy(3), () -> Files.exists(parent) && Files.size(parent) > 0))
                    .isTrue();
        } finally {
            harness.toHandle().destroyForcibly();
        }

        assertThat(gone(parent)).isTrue();
        assertThat(gone(child)).isTrue();
    }

    private static boolean gone(Path pid) {
        return Timekeeper.system()
                .eventually(
                        TIMEOUT,
                        () -> ProcessHandle.of(
                                        Long.parseLong(Files.readString(pid).strip()))
                                .filter(ProcessHandle::isAlive)
                                .isEmpty());
    }
}
