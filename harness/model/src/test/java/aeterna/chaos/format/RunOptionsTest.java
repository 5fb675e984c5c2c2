package aeterna.chaos.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RunOptionsTest {
    private static RunOptions of(Map<String, String> given) {
        var properties = new Properties();
        properties.putAll(given);
        return RunOptions.of(properties);
    }

    @Test
    void theCommandLineComesBeforeAProperty() {
        var options = of(Map.of(
                "chaos.resume",
                "a",
                "chaos.flavour.api",
                "real",
                "chaos.flavour.db",
                "real",
                "chaos.flavor.db",
                "auto"));
        assertThat(options.text(RunOption.RESUME)).isEqualTo("a");
        assertThat(options.with(RunOption.RESUME, "b").text(RunOption.RESUME)).isEqualTo("b");
        assertThat(options.pairs(RunOption.FLAVOR)).isEqualTo(Map.of("api", "real", "db", "auto"));
        assertThat(options.with(RunOption.FLAVOR, "api=a=b").pairs(RunOption.FLAVOR))
                .containsEntry("api", "a=b");
    }

    @Test
    void noPropertySelectsAnExistingCluster() {
        assertThat(of(Map.of("chaos.context", "production", "", "production")).given(RunOption.CONTEXT))
                .isEmpty();
    }

    @Test
    void aTypoSwitchesNoFlagOff() {
        assertThat(RunOptions.none().isOn(RunOption.REPEAT_VOID)).isTrue();
        assertThat(of(Map.of("chaos.repeatVoid", "FALSE")).isOn(RunOption.REPEAT_VOID))
                .isFalse();
        assertThatThrownBy(() -> of(Map.of("chaos.dryRun", "ture")).isOn(RunOption.DRY_RUN))
                .hasMessageContaining("chaos.dryRun");
    }

    @Test
    void aSuggestionRepeatsNeitherDefaultsNorOtherOptions() {
        var options = of(
                Map.of("chaos.provider", "auto", "chaos.seed", "1", "chaos.healAfter", "2m", "chaos.image.api", "a:1"));
        assertThat(options.repeated())
                .containsExactly(
                        new RunOptions.OptionValue("--heal-after", "chaos.healAfter", "2m"),
                        new RunOptions.OptionValue("--image=api", "chaos.image.api", "a:1"));
    }

    @ParameterizedTest
    @EnumSource
    void theHelpStatesTheDefault(RunOption option) {
        assertThat(option.help()).contains(option.form().usual());
    }
}
