package aeterna.chaos.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StacksTest {

    @ParameterizedTest
    @CsvSource({"'', '', stock", "'nodeTimers: tuned', '', tuned", "'nodeTimers: stock', tuned, tuned"})
    void theTimersOfAStackFileApplyUnlessTheOptionOverridesThem(
            String line, String option, String expected, @TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("stack.yaml"), """
            stack: shop
            clients: {web: {tcp: "web:80"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            """ + line);
        var profile =
                StackRequest.own(file, List.of(), Duration.ofMinutes(1), false).profile();
        assertThat(TestbedDefaults.request(Path.of("").toAbsolutePath(), profile, "any", "", option, remark -> {})
                        .timers()
                        .name())
                .isEqualTo(expected);
    }
}
