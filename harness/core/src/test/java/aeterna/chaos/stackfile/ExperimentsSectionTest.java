package aeterna.chaos.stackfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fault.catalog.FaultBuilder;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.catalog.FaultDescriptor;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ExperimentsSectionTest {
    private static final Path PAGE = Path.of("docs/reference/experiments.md");

    private static final String HEAD = """
        stack: shop
        clients: {orders: {redis: "db:6379"}, web: {http: "web:80/"}}
        leaders: {db: {label: role=primary}}
        promises: {recoveryTime: 20s, redundancyTime: 3m, errorRate: 2%}
        observation: {quiet: 20s, timeout: 4m}
        """;

    private static StackFile read(String rest) {
        return StackFile.read(Yaml.parse("stack.yaml", HEAD + rest), Path.of("."));
    }

    private static String entry(String text) {
        return "experiments:\n  one: {" + text + "}\n";
    }

    private static FaultSpec fault(String text) {
        return read(entry("fault: " + text)).experiments().get(0).fault();
    }

    /** The fault with a target, and all its required parameters. */
    private static String sample(FaultDescriptor type) {
        var kill = "{kill-pod-abruptly: {leader: db}}";
        var target = switch (type.targets()) {
            case NONE -> "";
            case PODS, NODES, ZONES -> "label: 'app=web, tier=front', pick: majority, namespace: other";
            case ANY_TARGET -> "zoneOf: {workload: web, pick: all}";
            case WORKLOAD -> "workload: web";
            case LEADER -> "leader: db";
            case GROUP -> "members: db";
            case SIDES -> "from: {leader: db}, to: {follower: db}";
            case NODE_SIDES -> "from: {zoneOf: {leader: db}}, to: {node: node-3}";
            case DEPENDENCY -> "from: {workload: web}, to: {service: db}";
            case COMBINATION -> "faults: [" + kill + ", control-plane-outage]";
            case REPETITION -> "fault: " + kill;
            case STEPS ->
                "steps: [{at: 0s, duration: 90s, fault: {freeze-pod: {leader: db}}}, {at: 1.5s, sameTarget:"
                        + " true, fault: "
                        + kill + "}]";
        };
        var parameters = type.parameters().stream()
                .flatMap(parameter -> (parameter.isRequired() ? Optional.of("/") : parameter.defaultText())
                        .map(value -> ", " + parameter + ": " + value).stream())
                .collect(Collectors.joining());
        return "{" + type + ": {" + (target + parameters).replaceFirst("^, ", "") + "}}";
    }

    static List<FaultDescriptor> descriptors() {
        return FaultCatalog.load().all();
    }

    @Test
    void anAliasNamesTheSameFault() {
        var sides = ": {from: {zone: a}, to: {zone: b}}}";
        assertThat(fault("{loss" + sides)).isEqualTo(fault("{packet-loss" + sides));
    }

    @ParameterizedTest
    @MethodSource("descriptors")
    void aFaultIsWrittenAsItIsReadAndTheSchemaAcceptsBoth(FaultDescriptor type) throws IOException {
        var spec = fault(sample(type));

        assertThat(spec.type()).isEqualTo(type.name());
        assertThat(fault(spec.toString())).isEqualTo(spec);
        assertThat(StackSchemaTest.violations(HEAD + entry("fault: " + sample(type))))
                .isEmpty();
        assertThat(StackSchemaTest.violations(HEAD + entry("fault: " + spec))).isEmpty();
        assertThat(StackSchemaTest.violations(HEAD
                        + entry("fault: "
                                + sample(type)
                                        .replaceFirst(
                                                "}}$", (sample(type).endsWith("{}}") ? "" : ", ") + "other: 1}}"))))
                .isNotEmpty();
    }

    @Test
    void theExamplesOnThePageAreValid() throws IOException {
        var blocks = Stream.of(Files.readString(PAGE).split("```", -1))
                .filter(block -> block.startsWith("yaml\n"))
                .map(block -> block.substring("yaml\n".length()))
                .filter(block -> !block.startsWith("# Aeterna"))
                .map(block -> block.startsWith("fault:") ? "experiments:\n  one:\n" + block.indent(4) : block)
                .toList();

        assertThat(blocks).hasSize(5).allSatisfy(block -> {
            assertThat(read(block).experiments()).isNotEmpty();
            assertThat(StackSchemaTest.violations(HEAD + block)).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {stress-cpu: {node: n, cpu: 1.5, threads: 4}}                        | 4 threads, node limited to 1500 millicores
        {stress-memory: {node: n, memory: 1Gi}}                              | 1024 MiB
        {latency: {from: {zone: a}, to: {zone: b}, delay: 0.2s}}             | 200 ms latency ±20 ms
        {latency: {from: {zone: a}, to: {zone: b}, delay: 80ms, jitter: 7ms}} | 80 ms latency ±7 ms
        {packet-loss: {from: {zone: a}, to: {zone: b}, loss: 0.5%}}          | 0.5 % packet loss
        {bandwidth: {from: {zone: a}, to: {zone: b}, rate: 2Mbit}}           | 2000 kbit/s
        {repeatedly: {fault: {roll-out: {workload: web}}, count: 7}}         | 7 times
        {partition-bridge: {members: db, leaderIn: bridge}}                  | which is the leader
        {partition-minority: {members: db, leaderIn: majority}}              | leader in the majority
        """)
    void parametersReachTheFault(String text, String described) {
        assertThat(FaultBuilder.unaimed().build(fault(text))).asString().contains(described);
    }

    @Test
    void anExperimentReplacesPromisesAndSettingsKeyByKey() {
        var file = read("""
            experiments:
              own:
                fault: {freeze-pod: {leader: db}, duration: 45s}
                promises: {recoveryTime: 7s, errorRate: none, noDataLoss: orders}
                observation: {quiet: 30s}
                expected: "BROKEN (noDataLoss): asynchronous"
              inheriting:
                fault: {freeze-pod: {leader: db}, minDuration: 1m}
            """);
        var own = file.experiments().get(0);
        var inheriting = file.experiments().get(1);

        assertThat(file.promisesOf(own))
                .extracting(Promise::id)
                .containsExactly("recoveryTime", "redundancyTime", "noDataLoss");
        assertThat(file.promisesOf(own).get(0).limit()).contains(Duration.ofSeconds(7));
        assertThat(own.objectives().judging().quiet()).hasSeconds(30);
        assertThat(own.objectives().timeout()).contains(Duration.ofMinutes(4));
        assertThat(own.hold()).contains(Hold.holdFor(Duration.ofSeconds(45)));
        assertThat(file.expectations().of("shop.own[2]", "shop").mayBreak()).containsExactly("noDataLoss");
        assertThat(file.promisesOf(inheriting)).isEqualTo(file.allPromises());
        assertThat(inheriting.hold()).contains(Hold.untilServed(Duration.ofMinutes(1)));
        assertThat(file.work(file.clients().get(0)).writes()).isTrue();
    }

    @Test
    void aLossWindowCanNameItsClient() {
        var file = read(entry("fault: control-plane-outage, promises: {noDataLoss: orders, lossWindow: {orders: 2s}}"));

        assertThat(file.promisesOf(file.experiments().get(0)))
                .extracting(Promise::id)
                .contains("lossWindow.orders")
                .doesNotContain("noDataLoss");
    }

    @Test
    void twoPromisesTakeThePlaceOfOthers() {
        var file = read(entry("fault: {freeze-pod: {leader: db}, duration: 9s}, "
                + "promises: {recoveryAfterHealing: 5s, noDataLoss: orders, lossWindow: 2s}"));

        assertThat(file.promisesOf(file.experiments().get(0)))
                .extracting(Promise::id)
                .containsExactly("recoveryAfterHealing", "redundancyTime", "lossWindow", "errorRate");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        promises: {recoveryTime: 5s}                                              | 'fault' is missing
        fault: {frezee-pod: {leader: db}}                                         | unknown fault 'frezee-pod'
        fault: freeze-pod                                                         | the target is missing
        fault: {freeze-pod: web}                                                  | must be a mapping
        fault: [freeze-pod]                                                       | exactly one fault
        fault: {duration: 5s}                                                     | exactly one fault
        fault: {freeze-pod: {leader: db}, dns-loss: {leader: db}}                 | exactly one fault
        fault: {freeze-pod: null, leader: db}                                     | unknown key 'leader'
        fault: {freeze-pod: {leader: db}}, duration: 5s                           | belongs to the fault
        fault: {freeze-pod: {leader: db, duration: 5s}}                           | not a parameter
        fault: {freeze-pod: {leader: db}, duration: 5s, minDuration: 5s}          | both 'duration'
        fault: {kill-pod-abruptly: {leader: db}, duration: 5s}                    | has no duration
        fault: {freeze-pod: {leader: bd}}                                         | not a group
        fault: {freeze-pod: {leader: db, workload: web}}                          | cannot have both
        fault: {freeze-pod: {leader: db, pick: all}}                              | 'pick' has no effect
        fault: {freeze-pod: {leader: db, namespace: x}}                           | 'namespace' has no effect
        fault: {freeze-pod: {workload: web, pick: 0}}                             | invalid pick
        fault: {freeze-pod: {workload: deploy/web}}                               | invalid workload name
        fault: {freeze-pod: {label: app}}                                         | invalid label
        fault: {freeze-pod: {zone: a}}                                            | not a valid target
        fault: {freeze-pod: {leader: db, container: x}}                           | unknown key 'container'
        fault: {kill-container: {leader: db}}                                     | 'container' is missing
        fault: {fill-volume: {leader: db, path: data}}                            | invalid value 'data'
        fault: {stress-cpu: {leader: db, threads: 65}}                            | 1 to 64
        fault: {stress-memory: {leader: db, memory: 256}}                         | invalid memory
        fault: {roll-out: {workload: web, pick: 1}}                               | 'pick' has no effect
        fault: {partition: {from: {leader: db}, to: {zone: a}}}                   | one side consists of pods
        fault: {partition: {from: {zone: a}, to: {zone: a}}}                      | the same target
        fault: {partition: {from: db, to: web}}                                   | a target is expected
        fault: {bandwidth: {from: {workload: web}, to: {zone: a}}}                | not a valid target
        fault: {partition-bridge: {workload: db, leaderIn: side}}                 | needs the target 'members'
        fault: {partition-bridge: {members: db, leaderIn: majority}}              | invalid value 'majority'
        fault: {delay-dependency: {from: {workload: a}, to: {workload: b}, delay: 4s}} | 20 ms to 3 s
        fault: {cut-dependency: {from: {workload: a, pick: 1}, to: {workload: b}}} | 'pick' has no effect
        fault: {together: {faults: [control-plane-outage]}}                       | at least two
        fault: {together: {faults: [{roll-out: {workload: a}}, {lose-volume: {workload: b}}]}} | must have a duration
        fault: {repeatedly: {fault: control-plane-outage}}                        | without a duration
        fault: {repeatedly: {fault: {freeze-pod: {leader: db}, duration: 1s}}}    | share one duration
        fault: {partition: {from: {workload: a, pick: each}, to: {workload: b, pick: each}}} | only one target
        fault: {schedule: {steps: [{at: 0s, sameTarget: true, fault: {kill-pod-abruptly: {leader: db}}}]}} | no earlier step
        fault: {schedule: {steps: []}}                                            | a list of steps
        fault: {schedule: {steps: [{at: 0s, fault: control-plane-outage}]}}       | needs a duration
        fault: {schedule: {steps: [{duration: 1s, fault: control-plane-outage}]}} | 'at' is missing
        fault: {schedule: {steps: [{at: 0s, duration: 1s, fault: {roll-out: {workload: a}}}]}} | has no duration
        fault: {schedule: {steps: [{at: 0s, sameTarget: true, fault: {roll-out: {workload: a}}}]}} | 'sameTarget' has no effect
        fault: {schedule: {steps: [{at: 0s, fault: {roll-out: {workload: a}}}]}, duration: 1s} | no duration of its own
        fault: {schedule: {steps: [{at: 0s, fault: {repeatedly: {fault: {roll-out: {workload: a}}}}}]}} | cannot be a combination
        fault: {repeatedly: {fault: {schedule: {steps: [{at: 0s, fault: {roll-out: {workload: a}}}]}}}} | cannot be part
        fault: {schedule: {steps: [{at: 2s, fault: &f {roll-out: {workload: a}}}, {at: 1s, fault: *f}]}} | before the previous
        fault: control-plane-outage, promises: {recoveryAfterHealing: 5s}         | after a fixed time
        fault: control-plane-outage, promises: {lossWindow: 5s}                   | no evidence
        fault: control-plane-outage, promises: {noDataLoss: orders, lossWindow: {web: 5s}} | is not listed
        fault: control-plane-outage, promises: {noDataLoss: orders, lossWindow: {}} | names no client
        fault: control-plane-outage, promises: {noDataLoss: []}                   | cannot turn
        fault: control-plane-outage, promises: {noDataLoss: web}                  | not a client that writes
        fault: control-plane-outage, promises: {recoveryTime: 50ms}               | cannot be judged
        fault: control-plane-outage, promises: {errorRate: none}, expected: 'BROKEN (errorRate): x' | unknown promise
        fault: control-plane-outage, blastRadius: {pods: many}                    | not an integer
        """)
    void oneMistakeGivesOneErrorWithItsLine(String text, String message) {
        assertThatThrownBy(() -> read(entry(text)))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("stack.yaml:7: ")
                .hasMessageContaining(message);
    }

    @Test
    void theExperimentsDoNotRepeatAnErrorOfTheFile() {
        for (var mistake : List.of(HEAD.replace("Time: 20s", "Time: soon"), HEAD.replace("role=primary", "primary"))) {
            var text = mistake + entry("fault: {freeze-pod: {leader: db}}");

            assertThatThrownBy(() -> StackFile.read(Yaml.parse("stack.yaml", text), Path.of(".")))
                    .hasMessageMatching("stack.yaml:[34]: .*");
        }
    }

    @Test
    void anEmptySectionAndTwoExpectationsAreRefused() {
        assertThatThrownBy(() -> read("experiments: {}")).hasMessageContaining("1 to 200");
        assertThatThrownBy(() -> read(entry("fault: control-plane-outage, expected: HELD") + "expected: {one: HELD}"))
                .hasMessageContaining("same fault");
    }
}
