package aeterna.chaos.workload.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import aeterna.chaos.model.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationLineTest {
    private static OperationLine parse(String singleQuoted) {
        return OperationLine.parse(singleQuoted.replace('\'', '"'), ProgramOutput::shown);
    }

    @Test
    void theLinesOnThePageAreValid() throws IOException {
        var lines = Files.readAllLines(Path.of("docs/reference/container-protocol.md")).stream()
                .filter(line -> line.startsWith("{"))
                .map(line -> OperationLine.parse(line, ProgramOutput::shown));

        assertThat(lines.map(OperationLine::outcome))
                .containsExactly(Op.Outcome.OK, Op.Outcome.UNKNOWN, Op.Outcome.OK, Op.Outcome.OK, Op.Outcome.OK);
    }

    @Test
    void emptyOptionalFieldsAndACarriageReturnAreAccepted() {
        assertThat(parse("{'key':'k','start':1,'end':1.5,'outcome':'ok','error':'','copies':null}\r"))
                .isEqualTo(new OperationLine(
                        "k",
                        Duration.ofMillis(500),
                        Op.Outcome.OK,
                        "",
                        OptionalInt.empty(),
                        OptionalLong.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    @Test
    void anErrorIsShortAndHasNoControlCharacters() {
        var line = parse("{'key':'k','start':1,'end':1,'outcome':'fail','error':'a\\n\\u001b" + "b".repeat(999) + "'}");

        assertThat(line.error()).startsWith("a  b").hasSize(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "connected",
                "{'key':'k','start':1,'end':2,'outcome':'ok','value':'7'}",
                "{'key':'k','start':1,'end':2,'outcome':'ok','value':1.5}",
                "{'key':'k','start':1,'end':2,'outcome':'ok','value':-2}",
                "{'key':'k','start':1,'end':2,'outcome':'ok','swapped':1}",
                "[]",
                "null",
                "{'key':'k','start':1,'end':2,'outcome':'ok'} more",
                "{'key':'k','start':1,'end':2,'outcome':'ok'}{'key':'l','start':1,'end':2,'outcome':'ok'}",
                "{'key':'k','start':1,'end':2,'outcome':'fail','outcome':'ok'}",
                "{'key':'k','start':1,'end':2}",
                "{'key':'k','start':1,'end':2,'outcome':'OK'}",
                "{'key':'k','start':1,'end':2,'outcome':{}}",
                "{'key':1,'start':1,'end':2,'outcome':'ok'}",
                "{'key':'k','start':'1','end':2,'outcome':'ok'}",
                "{'key':'k','start':2,'end':1,'outcome':'ok'}",
                "{'key':'k','start':1e999,'end':1e999,'outcome':'ok'}",
                "{'key':'k','start':1,'end':2,'outcome':'ok','error':'timeout'}",
                "{'key':'k','start':1,'end':2,'outcome':'ok','copies':-1}",
                "{'key':'k','start':1,'end':2,'outcome':'ok','copies':true}",
                "{'key':'k','start':1,'end':2,'outcome':'ok','found':1}"
            })
    void anythingElseIsRejected(String line) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(line));
    }
}
