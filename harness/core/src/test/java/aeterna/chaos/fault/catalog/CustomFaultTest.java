package aeterna.chaos.fault.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.plan.CustomFaults;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.extension.testing.FaultContract;
import aeterna.chaos.extension.testing.SimulatedCluster;
import aeterna.chaos.fakes.ExtensionPath;
import aeterna.chaos.fakes.FakeProvider;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.journal.OrphanHealer;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.run.Result;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CustomFaultTest {
    private static final Target PODS =
            random -> BlastRadius.of(List.of("aeterna/app-1", "aeterna/app-3"), List.of(), List.of());

    private ExtensionPath extensions;
    private final SimulatedCluster objects = new SimulatedCluster();
    private final List<Integer> openAtInjection = new ArrayList<>();
    private String uid = "first";

    @TempDir
    private Path directory;

    private final FakeWorld world = new FakeWorld() {
        @Override
        public void apply(String manifest) {
            openAtInjection.add(journal().open().size());
            objects.apply(manifest);
        }

        @Override
        public void delete(String manifest) {
            objects.delete(manifest);
        }

        @Override
        public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
            return objects.get(apiVersion, kind, namespace, name);
        }

        @Override
        public String uid() {
            return uid;
        }
    };

    @BeforeEach
    void install() throws IOException {
        extensions = ExtensionPath.of(directory, FaultDescriptor.class, MarkPods.class.getName());
    }

    @AfterEach
    void uninstall() throws IOException {
        extensions.close();
    }

    private Journal journal() {
        return new Journal(directory.resolve("journal.jsonl"), new FakeTime());
    }

    private Result run(String defect, Testbed testbed) {
        var rig = new Rig(directory);
        var fault = new MarkPods().on("{defect: " + defect + "}", PODS);
        return rig.runner(testbed)
                .run(rig.experiment(Duration.ofMillis(500)).inject(fault.holdFor(Duration.ofSeconds(30))));
    }

    private void injectAndDie() throws Exception {
        var prepared = new MarkPods().on("{}", PODS).prepare(world.testbed(), new Random(1));
        journal().announce("fake", "marks", prepared.planned().undo());
        prepared.inject(new FakeTime());
    }

    @Test
    void itIsJournalledInjectedVerifiedAndRolledBack() {
        assertThat(run("none", world.testbed()).verdict()).isEqualTo(Verdict.HELD);
        assertThat(openAtInjection).containsExactly(1, 1);
        assertThat(objects.state()).isEmpty();
        assertThat(journal().open()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "no-op, did not take effect",
        "credulous, did not take effect",
        "partial, did not take effect",
        "always, present before",
        "early, must not change",
        "unlinked, a library",
        "stateful, still in effect"
    })
    void aDefectiveFaultIsVoid(String defect, String reason) {
        var result = run(defect, world.testbed());

        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.because()).contains(reason);
        assertThat(objects.state().isEmpty()).isEqualTo(!defect.equals("stateful"));
    }

    @Test
    void aScenarioCannotInjectItInAnExistingClusterOrWithoutRegisteringIt() throws IOException {
        assertThat(run("none", new ForeignTestbed(world)).because()).contains("cannot run in the existing cluster");
        uninstall();
        assertThat(run("none", world.testbed()).because()).contains("is not registered");
        assertThat(openAtInjection).isEmpty();
    }

    @Test
    void theEntryIsKeptUntilTheExtensionIsBack() throws Exception {
        injectAndDie();
        uninstall();
        assertThatThrownBy(() -> journal().heal("fake", Healer.through(world.testbed())))
                .hasMessageContainingAll(MarkPods.class.getName(), "--extension");
        assertThat(objects.state()).hasSize(2);

        install();
        assertThat(journal().heal("fake", Healer.through(world.testbed()))).hasSize(1);
        assertThat(objects.state()).isEmpty();
    }

    @Test
    void theWatcherRollsBackEvenIfTheJarIsGoneByThen() throws Exception {
        var watcher = new OrphanHealer(journal(), new FakeProvider(world.testbed()), new FakeTime(), line -> {});
        watcher.rehearse("fake");
        injectAndDie();
        uninstall();

        assertThat(watcher.keep("fake")).isTrue();
        assertThat(objects.state()).isEmpty();
    }

    @Test
    void theEntryOfADeletedTestbedNeedsNoExtension() throws Exception {
        injectAndDie();
        uninstall();
        uid = "second";

        assertThat(journal().heal("fake", Healer.through(world.testbed()))).hasSize(1);
    }

    @Test
    void aStackRunsItAsAnExperimentOrByNameButNotInAnExistingCluster() throws IOException {
        var file = StackFile.read(Files.writeString(directory.resolve("stack.yaml"), """
                stack: aeterna
                deploy: {manifests: .}
                clients: {web: {tcp: "app:80"}}
                promises: {recoveryTime: 30s, redundancyTime: 3m}
                experiments: {mine: {fault: {tag-pods: {workload: app, defect: "it's, odd"}, duration: 5s}}}
                """));
        var manifests =
                CustomManifests.parse("app.yaml", "{apiVersion: apps/v1, kind: Deployment, metadata: {name: app}}");
        var faults = new CustomFaults(file, manifests, false);

        assertThat(FaultBuilder.unaimed().build(file.experiments().get(0).fault()))
                .asString()
                .contains("it's, odd");
        assertThat(new FaultSelection(List.of(), true).on(faults, world.testbed()))
                .noneMatch(fault -> fault.kind().equals("mark-pods"));
        for (var name : List.of("mine", "mark-pods", "tag-pods[app]")) {
            var selection = new FaultSelection(List.of(name), false);
            assertThat(selection.on(faults, world.testbed()))
                    .extracting(AimedFault::mechanism)
                    .containsExactly("mark-pods");
            assertThatThrownBy(() -> selection.on(new CustomFaults(file, manifests, true), world.testbed()))
                    .hasMessageContainingAll("is not available", "a testbed");
        }
    }

    @Test
    void anInvalidDescriptorIsRefusedByItsClass() {
        List<FaultDescriptor> invalid = List.of(
                new MarkPods() {
                    @Override
                    public List<String> aliases() {
                        return List.of("freeze-pod");
                    }
                },
                new MarkPods() {
                    @Override
                    public FaultForm targets() {
                        return FaultForm.NONE;
                    }
                },
                new MarkPods() {
                    @Override
                    public FaultForm targets() {
                        return FaultForm.DEPENDENCY;
                    }
                },
                new MarkPods() {
                    @Override
                    public Optional<Effect> effect() {
                        return Optional.of(Effect.KILLS);
                    }
                },
                new MarkPods() {
                    @Override
                    public List<Key<?>> parameters() {
                        return List.of(Key.optional("pick", ValueType.text(), ""));
                    }
                });

        for (var fault : invalid) {
            assertThatThrownBy(() -> new FaultCatalog(List.of(FaultCatalog.descriptor("freeze-pod"), fault)))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining(fault.getClass().getName());
        }
    }

    @Test
    @SuppressWarnings("JUnitMethodInvoked") // The contract's tests are what is tested.
    void eachTestOfTheContractFailsForADefect() throws IOException {
        Map<String, Consumer<FaultContract>> tests = Map.of(
                "early", FaultContract::onlyTheInjectionChangesTheCluster,
                "no-op", FaultContract::theWitnessSeesExactlyTheTargets,
                "credulous", FaultContract::theWitnessSeesNothingIfTheInjectionHadNoEffect,
                "stateful", FaultContract::theRollbackNeedsOnlyThePlanAndIsIdempotent);
        tests.forEach((defect, test) -> {
            test.accept(contract("none"));
            assertThatThrownBy(() -> test.accept(contract(defect)), "%s", defect)
                    .isInstanceOf(AssertionError.class);
        });
        contract("none").isRegistered();
        uninstall();
        assertThatThrownBy(contract("none")::isRegistered).isInstanceOf(AssertionError.class);
    }

    private static FaultContract contract(String defect) {
        return new FaultContract() {
            @Override
            public CustomFault fault() {
                return new MarkPods();
            }

            @Override
            public String parameters() {
                return "{defect: " + defect + "}";
            }
        };
    }
}
