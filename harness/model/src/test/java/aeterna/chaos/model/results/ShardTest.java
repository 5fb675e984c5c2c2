package aeterna.chaos.model.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardTest {
    @ParameterizedTest
    @ValueSource(strings = {"0/4", "5/4", "1/0", "-1/4", "2", "2/", "a/b", "1/2/3", "1.5/2", "1/1000", "1/99999999999"})
    void aBadValueIsRefusedWithTheForm(String text) {
        assertThatThrownBy(() -> Shard.parse(text)).isInstanceOfSatisfying(Problem.class, refused -> {
            assertThat(refused).hasMessage("'" + text + "' is not a shard");
            assertThat(refused.remedy()).startsWith("Write I/N, such as 2/4.");
        });
    }

    @Test
    void anEmptyValueAsksForNoShard() {
        assertThat(Shard.parse("")).isEmpty();
        assertThat(Shard.parse(" 2/4 ")).contains(new Shard(2, 4));
    }

    @Test
    void theSplitFollowsDurationsAndNotCounts() {
        var minute = Duration.ofMinutes(1);
        var plan = new Shard(2, 2).split(Map.of("a", minute, "b", minute, "long", Duration.ofMinutes(3), "c", minute));
        assertThat(plan.parts()).containsExactly(List.of("long"), List.of("a", "b", "c"));
        assertThat(plan.experiments()).containsExactly("a", "b", "c");
    }

    @Test
    void everyExperimentIsInOneShardWhateverTheOrderAndNoShardIsLongerByMoreThanOneOfItsExperiments() {
        var random = new Random(7);
        for (var round = 0; round < 200; round++) {
            var experiments = new TreeMap<String, Duration>();
            for (var i = random.nextInt(40); i >= 0; i--) {
                experiments.put("e" + i, Duration.ofSeconds(30L * (1 + random.nextInt(8))));
            }
            var count = 1 + random.nextInt(12);
            var plan = new Shard(1, count).split(experiments);
            assertThat(new Shard(count, count)
                            .split(experiments.descendingMap())
                            .parts())
                    .isEqualTo(plan.parts());
            assertThat(plan.selection()).containsExactlyElementsOf(experiments.keySet());
            var seconds = plan.parts().stream()
                    .map(part -> part.stream()
                            .mapToLong(name -> experiments.get(name).toSeconds())
                            .summaryStatistics())
                    .toList();
            var least = seconds.stream().mapToLong(part -> part.getSum()).min().orElseThrow();
            assertThat(seconds).allMatch(part -> part.getCount() == 0 || part.getSum() - part.getMin() <= least);
        }
    }
}
