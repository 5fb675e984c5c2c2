package aeterna.chaos.workload.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.time.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The protocol's edge cases. {@code ContainerMutants} has the verdicts. */
class ClientProcessTest {
    private final SimulatedTime time = new SimulatedTime();
    private final List<String> input = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private UserProgram.ProgramListener output;
    private ClientProcess process;

    @BeforeEach
    void start() {
        UserProgram program = listener -> {
            output = listener;
            return new UserProgram.RunningProgram() {
                @Override
                public void send(String line) {
                    input.add(line);
                }

                @Override
                public void close() {
                    listener.exited(137);
                }
            };
        };
        process = new ClientProcess(program, ofSeconds(2), time);
        process.measure(failures::add);
    }

    private static byte[] line(String key, double end, String rest) {
        return ("{'key':'" + key + "','start':0,'end':" + end + ",'outcome':" + rest + "}\n")
                .replace('\'', '"')
                .getBytes(UTF_8);
    }

    @Test
    void linesMayComeInAnyOrderAndInAnyChunks() {
        var first = process.ask(ClientProcess.WRITE, "a");
        var second = process.ask(ClientProcess.WRITE, "b");
        for (var one : line("b", 0, "'fail','error':'größe'")) {
            output.stdout(new byte[] {one});
        }

        assertThat(first).isNotDone();
        assertThat(second.join().error()).isEqualTo("größe");
        output.stdout(line("a", 0, "'ok'"));
        assertThat(first.join().ok()).isTrue();
        assertThat(input).containsExactly("write a", "write b");
        assertThat(failures).isEmpty();
    }

    @Test
    void timesInMillisecondsAreRejected() {
        var result = process.ask(ClientProcess.WRITE, "a");
        output.stdout(line("a", 3, "'ok'"));

        assertThat(result).isCompletedExceptionally();
        assertThat(failures).singleElement().asString().contains("in seconds");
    }

    @Test
    void aSuccessfulFindNeedsACount() {
        var result = process.ask(ClientProcess.FIND, "a");
        output.stdout(line("a", 0, "'ok'"));

        assertThat(result).isCompletedExceptionally();
    }

    @Test
    void anEndlessLineIsRejected() {
        output.stdout("x".repeat(ProgramOutput.LONGEST_LINE + 1).getBytes(UTF_8));

        assertThat(failures).singleElement().asString().hasSizeLessThan(400);
    }

    @Test
    void anExitIsReportedOnceWithTheLastOutput() {
        output.stderr("1\n2\n3\nout of memory".getBytes(UTF_8));
        output.exited(3);
        output.lost("reset");

        assertThat(failures).containsExactly("exited with code 3 (last output: 2 | 3 | out of memory)");
        assertThat(process.ask(ClientProcess.READ, "a")).isCompletedExceptionally();
    }

    @Test
    void aClientThatNeverFlushesFailsAfterItsStartupTime() {
        var result = process.ask(ClientProcess.WRITE, "a");
        time.pass(ClientProcess.STARTUP);
        assertThat(result).isNotDone();

        time.pass(ofSeconds(1));
        assertThat(result).isCompletedExceptionally();
        assertThat(failures).singleElement().asString().contains("flush");
    }

    @Test
    void closingIsNoFailure() {
        process.close();

        assertThat(failures).isEmpty();
    }

    @Test
    void aFindGetsWhatItsWriteSaved() {
        var write = process.ask(ClientProcess.WRITE, "a");
        output.stdout(line("a", 0, "'ok','saved':42"));
        var find = process.ask(ClientProcess.FIND, "a");
        var other = process.ask(ClientProcess.WRITE, "b");
        output.stdout(line("b", 0, "'ok','saved':'two words'"));

        assertThat(write.join().ok()).isTrue();
        assertThat(input).containsExactly("write a", "find a 42", "write b");
        assertThat(List.of(find, other)).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(failures).singleElement().asString().contains("without spaces");
    }
}
