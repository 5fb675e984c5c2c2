package aeterna.chaos.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearestTest {
    private static final List<String> KNOWN =
            List.of("images", "up", "status", "heal", "down", "three-zones", "two-zones");

    @ParameterizedTest
    @CsvSource({
        "imges,images",
        "statsu,status",
        "three_zones,three-zones",
        "HEAL,heal",
        "stat,status",
        "three,three-zones",
        "zones,three-zones"
    })
    void aTypingErrorIsForgiven(String word, String meant) {
        assertThat(Nearest.to(word, KNOWN)).startsWith(meant);
    }

    @Test
    void nothingNearMeansNothing() {
        assertThat(Nearest.to("kubernetes", KNOWN)).isEmpty();
        assertThat(Nearest.remedy("kubernetes", List.of("b", "a"))).isEqualTo("Valid names: a, b.");
        assertThat(Nearest.remedy("x", List.of())).isEqualTo("There are none.");
    }

    @Test
    void whereThereAreManyTheThreeNearestAreNamed() {
        var many =
                IntStream.range(0, 200).mapToObj(number -> "scenario-" + number).toList();
        assertThat(Nearest.remedy("kubernetes", many))
                .isEqualTo("The closest names are scenario-0, scenario-1, scenario-10.");
    }
}
