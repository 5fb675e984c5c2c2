package aeterna.chaos.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.stack.Component;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StacksTest {
    /** The compiler inlines constants, so {@code LayersTest} may not see their use. */
    @Test
    void onlyTheRegistryOfStacksImportsAeterna() throws IOException {
        var sources = Path.of("harness/java/aeterna/chaos");
        var importing = new ArrayList<String>();
        try (var files = Files.walk(sources)) {
            for (var file : files.filter(Files::isRegularFile)
                    .filter(path -> !path.startsWith(sources.resolve("aeterna")))
                    .toList()) {
                Files.readAllLines(file).stream()
                        .filter(line -> line.startsWith("import ") && line.contains("aeterna.chaos.aeterna."))
                        .forEach(line -> importing.add(sources.relativize(file).toString()));
            }
        }
        assertThat(importing).containsExactly("wiring/Stacks.java");
    }

    @ParameterizedTest
    @CsvSource({"'', '', tuned", "'nodeTimers: stock', '', stock", "'nodeTimers: stock', tuned, tuned"})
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

    @Test
    void theBuiltInStackIsInspectedInItsDefaultProfileWhereNoneIsDeployed() {
        var stack = new Harness(Path.of("").toAbsolutePath(), "any", new FakePrograms(), Map.of())
                .plan(FlavourChoice.none(), Optional.empty())
                .deployedOn(new ForeignTestbed(new FakeCluster()), Timekeeper.system());
        assertThat(stack.profile().name()).isEqualTo(StackRequest.PROFILE);
        assertThat(Stacks.isStack(stack.getClass())).isTrue();
        assertThat(stack.components()).extracting(Component::id).contains("postgres", "api");
    }
}
