package aeterna.chaos.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Printed;
import aeterna.chaos.format.Html;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.IsolationLevel;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Op.Outcome;
import aeterna.chaos.model.SqlIsolation;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.model.Verdict;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransactionFigureTest {
    private static Transaction skewed(int read, int appended) {
        return new Transaction(
                "<db>",
                TransactionWorkload.LIST_APPEND,
                SqlIsolation.REPEATABLE_READ,
                "<k>",
                read,
                TransactionRole.CONCURRENT,
                List.of(MicroOp.read(read), MicroOp.read(9), MicroOp.append(appended, 5)),
                1,
                2,
                Outcome.OK);
    }

    @Test
    void aStoredProofIsDrawnOnThePageAndTheConsole(@TempDir Path folder) {
        var finding = Promises.isolation("<db>", IsolationLevel.SERIALIZABLE)
                .judge(new History(List.of(Histories.began(), skewed(1, 2), skewed(2, 1))));
        var file = folder.resolve("history.jsonl");
        try (var histories = HistoryFile.open(file)) {
            var recording = histories.begin(Histories.began());
            recording.record(finding);
            recording.record(new Entry.Judged(3, Verdict.BROKEN, finding.because()));
        }
        var page = new Html();
        new TransactionFigure(page).write(HistoryFile.read(file).get(0));

        assertThat(page.toString().split("<rect ", -1)).hasSize(3);
        assertThat(page.toString().split("class=\"dependency\"", -1)).hasSize(3);
        assertThat(page.toString()).contains("append 5 to k2").doesNotContain("<db>", "<k>", "k9");
        assertThat(Printed.of(HistoryFile.read(file)))
                .contains(
                        "T1 (process 1, committed): read k1 = []; append 5 to k2",
                        "T2 --rw--> T1: T2 read k2 without T1's 5");
    }
}
