package aeterna.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportsTest {
    @TempDir
    private Path folder;

    @Test
    void aPlaceThatCannotHaveAnyIsRefusedBeforeARun() throws IOException {
        assertThatCode(new Reports(folder.resolve("new/reports"))::requireWritable)
                .doesNotThrowAnyException();
        var file = Files.writeString(folder.resolve("file"), "");
        assertThatThrownBy(new Reports(file.resolve("reports"))::requireWritable)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).contains("--reports", "-Dchaos.reports"))
                .hasMessageContaining(file + " is not a directory");
    }
}
