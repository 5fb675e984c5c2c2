package aeterna.chaos.extension.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.check.Promises;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Disconnect;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisconnectsTest {
    @ParameterizedTest
    @CsvSource({
        "true, CLOSED, 0, 0, HELD",
        "true, CLOSED, 1, 0, BROKEN",
        "true, SILENT, 2, 1, BROKEN",
        "true, SILENT, 1, 1, HELD",
        "false, CLOSED, 0, 0, VOID"
    })
    void countsTheDisconnectsAfterTheInjection(
            boolean reports, Disconnect kind, int count, int limit, Verdict verdict) {
        var deadline = Duration.ofSeconds(2);
        var client = new Client(
                "chat read reused",
                Op.Kind.READ,
                Op.Connection.REUSED,
                Duration.ofSeconds(1),
                deadline,
                24,
                "",
                "",
                deadline,
                "",
                "",
                Optional.empty(),
                ClientOrigin.of("chat"),
                "client chat",
                reports);
        var entries = new ArrayList<>(
                SampleHistory.healthy().history().all(Entry.class).toList());
        entries.add(new Entry.ClientBegan(0, client));
        for (var second = 0; second < 130; second++) {
            var at = Duration.ofSeconds(second).toNanos();
            var lost = second == 1 || (second >= 20 && second < 20 + count);
            entries.add(new Op(
                    client.name(),
                    client.kind(),
                    client.connection(),
                    at,
                    at,
                    at + 1,
                    lost ? Op.Outcome.FAIL : Op.Outcome.OK,
                    "",
                    lost ? "any text" : "",
                    "",
                    0,
                    Op.ReadResult.UNCHECKED,
                    lost ? Optional.of(kind) : Optional.empty()));
        }
        entries.sort(Comparator.comparingLong(Entry::at));

        assertThat(Promises.disconnectsAtMost("chat", limit)
                        .judge(new History(entries))
                        .verdict())
                .isEqualTo(verdict);
    }

    @Test
    void aClientThatCannotCountThemIsRefused() {
        var file =
                "{stack: a, clients: {web: {http: web}}, promises: {recoveryTime: 30s, redundancyTime: 3m, disconnects: {web: 0}}}";
        assertThatThrownBy(() -> StackFile.read(Yaml.parse("stack.yaml", file), Path.of(".")))
                .hasMessageContaining("does not count disconnects");
    }
}
