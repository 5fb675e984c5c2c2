package aeterna.chaos.junit;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.console.Console;
import aeterna.chaos.console.ConsoleProgress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.session.TestbedSetup;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.wiring.RunRequest;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Map;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Resolves test parameters for the testbed, its images and the steady stack. Each is created on first use. The testbed keeps running
 * after the process exits.
 */
public final class TestbedExtension implements BeforeAllCallback, ParameterResolver {
    private static final Namespace STORE = Namespace.create(TestbedExtension.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        new FailedStart(context.getRoot().getStore(STORE)).requireNone();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        var type = parameter.getParameter().getParameterizedType();
        return type.equals(Testbed.class)
                || Stacks.isStack(parameter.getParameter().getType())
                || isImages(type);
    }

    private static boolean isImages(Type type) {
        return type instanceof ParameterizedType map
                && map.getRawType().equals(Map.class)
                && map.getActualTypeArguments()[1].equals(Image.class);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        var store = context.getRoot().getStore(STORE);
        var kept = new FailedStart(store)
                .attempt(() -> store.getOrComputeIfAbsent(
                        KeptTestbed.class, key -> KeptTestbed.make(ScenarioRun.request(context)), KeptTestbed.class));
        var type = parameter.getParameter().getType();
        if (Stacks.isStack(type)) {
            return ScenarioExtension.stackAs(
                    type,
                    store.getOrComputeIfAbsent(
                            ComponentStack.class, key -> kept.setup().deploy(steady -> {}), ComponentStack.class));
        }
        return type.equals(Testbed.class) ? kept.setup().testbed() : kept.images();
    }

    /** Closed by JUnit with its store. */
    private record KeptTestbed(TestbedSetup setup, Map<String, Image> images) implements JUnitVersion.StoredResource {
        static KeptTestbed make(RunRequest request) {
            var harness = ScenarioExtension.harness(request);
            var console = Console.ofSystem();
            var progress = new ConsoleProgress(console, Timekeeper.system());
            var images = harness.testbeds().ensureImages(request.testbed().provider(), progress);
            var setup = new TestbedSetup(
                    harness, request.testbed(), request.stack(), Timekeeper.system(), progress, console.out()::println);
            try {
                setup.up(false);
                return new KeptTestbed(setup, images);
            } catch (RuntimeException failed) {
                setup.close();
                throw failed;
            }
        }

        @Override
        public void close() {
            setup.close();
        }
    }
}
