package aeterna.chaos.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.observe.MaskedEvidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MaskedHistoryTest {
    private static final String PASSWORD = "Madeup42";

    @TempDir
    private Path folder;

    private static List<Entry> entries(String quoted) {
        return List.of(
                Histories.began(),
                new Op(
                        PASSWORD,
                        Op.Kind.WRITE,
                        Op.Connection.NEW,
                        1,
                        2,
                        3,
                        Op.Outcome.FAIL,
                        PASSWORD,
                        "HTTP 500 " + quoted,
                        "",
                        0),
                new Diagnostic.EventSeen(4, "Unhealthy", PASSWORD, "probe failed: " + quoted, 1),
                new Diagnostic.NewLogLines(5, PASSWORD, List.of(new Diagnostic.LogLine(1, 2, 1, quoted))));
    }

    @Test
    void theJudgeSeesTheOriginalAndOnlyMessagesAreMasked() {
        var path = folder.resolve("history.jsonl");
        try (var file = HistoryFile.open(path)) {
            file.mask().add("password", PASSWORD);
            var recording = file.begin(Histories.began());
            entries(PASSWORD).stream().skip(1).forEach(recording::record);
            assertThat(recording.history().entries()).isEqualTo(entries(PASSWORD));
            recording.close();
            assertThat(recording.history().entries()).isEqualTo(entries("[redacted]"));
        }
        assertThat(HistoryFile.read(path).get(0).entries()).isEqualTo(entries("[redacted]"));
    }

    @Test
    void aResultIsMasked() {
        var rig = new Rig(folder);
        rig.histories.mask().add("password", PASSWORD);
        rig.steady = new SteadyCheck.Look(false, "refused " + PASSWORD);

        var result = rig.runner().run(rig.experiment().inject(rig.fault));

        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.because()).contains("refused [redacted]");
        assertThat(result.cause().toString()).doesNotContain(PASSWORD);
        assertThat(folder.resolve("history.jsonl")).content().doesNotContain(PASSWORD);
    }

    @Test
    void theFilesOfAFailedCollectorAreKeptMasked() {
        var mask = new SecretMask();
        mask.add("password", PASSWORD);
        var evidence = new MaskedEvidence(
                into -> {
                    Files.writeString(
                            Files.createDirectory(into.resolve("logs")).resolve("web.log"),
                            "a\nusing " + PASSWORD + "\n");
                    throw new IOException("the next pod is gone");
                },
                mask);

        assertThatThrownBy(() -> evidence.collect(folder)).hasMessage("the next pod is gone");
        assertThat(folder.resolve("logs/web.log")).hasContent("a\nusing [redacted]\n");
    }

    @Test
    void aClientsSessionIsMaskedAndNeverStored() {
        var path = folder.resolve("history.jsonl");
        try (var file = HistoryFile.open(path);
                var recording = file.begin(Histories.began())) {
            recording.record(new LedgerEvent.ClientNoticed(1, "user", LedgerEvent.Notice.CREDENTIAL, PASSWORD));
            entries(PASSWORD).stream().skip(1).forEach(recording::record);
        }
        assertThat(HistoryFile.read(path).get(0).entries()).isEqualTo(entries("[redacted]"));
    }
}
