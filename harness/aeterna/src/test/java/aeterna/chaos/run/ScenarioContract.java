package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.aeterna.PartialStack;
import aeterna.chaos.aeterna.StackWorld;
import aeterna.chaos.fakes.FakeWorld.Sabotage;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.EachOf;
import aeterna.chaos.junit.UsedComponents;
import aeterna.chaos.junit.Verdicts.NothingProven;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * What each scenario must pass: in a world where no act does anything, with clients who are always served, nothing is proven.
 * Subclasses say which ones, with a static method {@code experiments}.
 */
abstract class ScenarioContract {
    @TempDir
    private Path folder;

    static Stream<Method> experimentsOf(Collection<Class<?>> types) {
        return types.stream()
                .filter(type -> AnnotationSupport.isAnnotated(type, ChaosScenario.class))
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .filter(method -> AnnotationSupport.isAnnotated(method, Test.class)
                        || AnnotationSupport.isAnnotated(method, EachOf.class));
    }

    @ParameterizedTest
    @MethodSource("experiments")
    void isVoidUnderAFaultThatDoesNothing(Method experiment) throws Exception {
        var rig = new Rig(folder);
        try (var stack = new StackWorld()) {
            stack.world.sabotage = Sabotage.NOTHING;
            var runner = rig.runner(stack.world.testbed())
                    .changing(real -> real.steadyWhen(rig.check("everything ready"))
                            .beginWhen()
                            .injectWhen()
                            .under(rig.service.writes(Histories.writer("write new", Rig.SPACING)))
                            .surge()
                            .watchedBy()
                            .timeout(Duration.ofSeconds(20)));
            assertThatThrownBy(() -> carryOut(experiment, stack, rig, runner)).isInstanceOf(NothingProven.class);
        }
        rig.histories.close();
        var histories = HistoryFile.read(folder.resolve("history.jsonl"));
        assertThat(histories).hasSize(1);
        assertThat(histories.get(0).judged().verdict()).isEqualTo(Verdict.VOID);
        // This world has no chart. HelmUpgradeTest covers an upgrade that does nothing.
        if (experiment.getDeclaringClass().getSimpleName().equals("HelmUpgradeScenario")) {
            assertThat(histories.get(0).judged().reason()).isEqualTo(Reason.NOT_APPLICABLE);
            return;
        }
        assertThat(histories.get(0).first(Entry.Injecting.class))
                .as("it found whom to hit: " + histories.get(0).judged().because())
                .isPresent();
        alsoRequire(experiment, histories.get(0));
    }

    /** What a subclass demands beyond that; of an experiment with several cases the first one was carried out. */
    void alsoRequire(Method experiment, History history) {}

    /** The first case of several. */
    static void carryOut(Method experiment, StackWorld stack, Rig rig, Runner runner) throws Throwable {
        // As when it runs alone: a component that it does not declare is refused.
        var whole = stack.stack(rig.time);
        var present = UsedComponents.of(experiment.getDeclaringClass(), experiment)
                .ids()
                .map(used -> stack.stack(rig.time, PartialStack.leftOut(used, whole.profile(), false)))
                .orElse(whole);
        var given = List.of(present, Targets.on(stack.world.testbed()), stack.world.topology(), rig.time, runner);

        var arguments = Arrays.stream(experiment.getParameterTypes())
                .map(type -> given.stream()
                        .filter(type::isInstance)
                        .findFirst()
                        .orElseGet(() -> firstCase(experiment, type)))
                .toArray();
        var constructor = experiment.getDeclaringClass().getDeclaredConstructor();
        constructor.setAccessible(true);
        experiment.setAccessible(true);
        try {
            experiment.invoke(constructor.newInstance(), arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private static Object firstCase(Method experiment, Class<?> type) {
        var first = experiment.getAnnotation(EachOf.class).value()[0];
        return type.equals(int.class) ? Integer.valueOf(first) : first;
    }
}
