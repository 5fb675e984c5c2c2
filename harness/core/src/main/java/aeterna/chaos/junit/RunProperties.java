package aeterna.chaos.junit;

import aeterna.chaos.console.Console;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.results.Shard;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.ReleaseChart;
import aeterna.chaos.process.Environment;
import aeterna.chaos.session.Home;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.wiring.ReportRequest;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.ShardRequest;
import aeterna.chaos.wiring.TrialRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** The options of {@code ./chaos run} for runs that Maven or an IDE starts: properties such as {@code -Dchaos.trials=5}. */
record RunProperties(RunOptions options) {
    /** Maven hands these on to the tests, like every property of its command line. */
    private static final List<String> SELECTING = List.of("it.test", "groups", "excludedGroups");

    /**
     * Builds a request from the properties.
     *
     * @param planned the usual duration of each scenario; {@code chaos.planned} overrides it
     */
    static RunRequest request(Properties properties, List<Duration> planned) {
        return request(properties, planned, Map.of());
    }

    /** The same, with the experiments that {@code chaos.shard} splits: how long each usually takes, by name. */
    static RunRequest request(Properties properties, List<Duration> planned, Map<String, Duration> experiments) {
        KnownProperties.require(properties);
        var given = new RunProperties(RunOptions.of(properties));
        var whole = given.request(planned);
        return Shard.parse(given.options.text(RunOption.SHARD))
                .map(shard -> whole.in(new ShardRequest(shard, narrowed(properties), experiments)))
                .orElse(whole);
    }

    /** Whether Maven selected the tests by names or groups. */
    static boolean narrowed(Properties properties) {
        return SELECTING.stream()
                .anyMatch(name -> !properties.getProperty(name, "").isBlank());
    }

    private RunRequest request(List<Duration> planned) {
        var properties = options.properties();
        var home = Home.of(properties, Environment.ofProcess());
        var stack = stack(home).withChart(ReleaseChart.of(options));
        return new RunRequest(
                home,
                TestbedDefaults.request(
                        home, stack.profile(), options, Console.ofSystem().out()::println),
                ImageMode.of(options.text(RunOption.IMAGE_SOURCE)),
                stack,
                TrialRequest.of(options, home, false),
                ReportRequest.of(ReportRequest.reports(home, properties), options),
                stack.own().isPresent() ? List.of() : FaultCatalog.named(faults()),
                Optional.ofNullable(properties.getProperty("chaos.planned"))
                        .map(RunProperties::durations)
                        .orElse(planned));
    }

    private StackRequest stack(Path home) {
        var steady = DurationText.parse(options.text(RunOption.STEADY_WITHIN));
        var keep = options.isOn(RunOption.KEEP);
        var file = options.text(RunOption.STACK);
        var flavours = FlavourChoice.of(options);
        return file.isBlank()
                ? new StackRequest(
                        Stacks.requireBuiltIn().profile(home, options.given(RunOption.PROFILE)), flavours, steady, keep)
                : StackRequest.own(Path.of(file), faultNames(), steady, keep).withImages(flavours.images());
    }

    /** Maven has no arguments, so this property has the names that follow {@code --faults}. */
    private String faults() {
        return options.properties().getProperty("chaos.faults", "");
    }

    /** A custom stack has faults that are not in the catalogue, so its plan checks the names. */
    private List<String> faultNames() {
        return Arrays.stream(faults().split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private static List<Duration> durations(String text) {
        return text.isEmpty()
                ? List.of()
                : Arrays.stream(text.split(",")).map(DurationText::parse).toList();
    }
}
