package aeterna.chaos.junit;

import aeterna.chaos.console.Console;
import aeterna.chaos.extension.LibraryConflict;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.process.Environment;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.run.Runner;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** Resolves the parameters of scenarios. All scenarios of one process share one run and one report. */
public final class ScenarioExtension implements BeforeAllCallback, ParameterResolver {
    private static final Namespace STORE = Namespace.create(ScenarioExtension.class);
    private static final Set<Class<?>> GIVEN =
            Set.of(Runner.class, Session.class, RunRequest.class, Targets.class, Topology.class, Timekeeper.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        start(context).requireNone();
    }

    static FailedStart start(ExtensionContext context) {
        return new FailedStart(context.getRoot().getStore(STORE));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        var type = parameter.getParameter().getType();
        return Stacks.isStack(type) || GIVEN.contains(type);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        try {
            return resolve(parameter, context);
        } catch (LinkageError conflict) {
            throw LibraryConflict.of(conflict);
        }
    }

    private static Object resolve(ParameterContext parameter, ExtensionContext context) {
        var scenario = context.getRequiredTestClass();
        var request = ScenarioRun.request(context);
        var about = scenario.getAnnotation(ChaosScenario.class);
        var session = session(context);
        // The run may have inherited the topology of a running testbed.
        // A gate that is decided already has no testbed.
        if (!about.topology().isEmpty()) {
            requireTopology(scenario, about.topology(), session.testbed().topology(), request.home());
        }
        var ofTrial = Optional.ofNullable(ScenarioRun.store(context).get(Runner.class, Runner.class));
        if (ofTrial.isEmpty()
                && !about.usually().isEmpty()
                && ScenarioRounds.finished(context).isEmpty()) {
            session.ready(name(context), DurationText.parse(about.usually()));
        }
        if (context.getTestMethod().isPresent()) {
            var test = DiscoverySelectors.selectUniqueId(context.getUniqueId());
            session.register(name(context), runner -> ScenarioRun.trial(request, session, test, runner));
        }
        var type = parameter.getParameter().getType();
        if (type.equals(Session.class)) {
            return session;
        }
        if (type.equals(RunRequest.class)) {
            return request;
        }
        if (Stacks.isStack(type)) {
            var stack = session.stack(ComponentStack.class);
            var used = UsedComponents.of(scenario, context.getRequiredTestMethod());
            return stackAs(type, used.ids().map(stack::limitedTo).orElse(stack));
        }
        if (type.equals(Targets.class)) {
            return Targets.on(session.testbed());
        }
        if (type.equals(Topology.class)) {
            return session.testbed().topology();
        }
        if (type.equals(Timekeeper.class)) {
            return session.time();
        }
        session.ledger().userCodeRan();
        var byLauncher = scenario.getName().startsWith("aeterna.chaos.") || System.getProperty("chaos.command") != null;
        var command = byLauncher
                ? ""
                : BuildCommand.of(
                        scenario.getSimpleName(),
                        context.getRequiredTestMethod().getName(),
                        System.getProperties());
        session.record().describe(name(context), Catalogue.sources(scenario), command);
        return ofTrial.orElseGet(() -> session.runner(name(context)));
    }

    /** The session of the run. The first call opens it, unless the topology does not suit the scenario. */
    static Session session(ExtensionContext context) {
        var scenario = context.getRequiredTestClass();
        var request = ScenarioRun.request(context);
        requireTopology(scenario, scenario.getAnnotation(ChaosScenario.class).topology(), request);
        return Optional.ofNullable(ScenarioRun.store(context).get(Session.class, Session.class))
                .orElseGet(() -> start(context)
                        .attempt(() -> context.getRoot()
                                .getStore(STORE)
                                .getOrComputeIfAbsent(
                                        OpenSession.class, key -> open(request, context), OpenSession.class)
                                .session()));
    }

    /** Rejects a topology that is not equivalent to the scenario's. */
    static void requireTopology(Class<?> scenario, String needed, RunRequest request) {
        requireTopology(scenario, needed, request.testbed().topology(), request.home());
    }

    private static void requireTopology(Class<?> scenario, String needed, Topology given, Path home) {
        if (!needed.isEmpty()
                && !given.name().equals(needed)
                && !given.canReplace(new TopologyFile(home.resolve("kind-config")).read(needed))) {
            throw new Problem(
                    scenario.getSimpleName() + " needs the topology " + needed
                            + " or one with as many zones, but the run uses " + given.name(),
                    "Run it with --topology " + needed + " (Maven: -Dchaos.topology=" + needed + ").");
        }
    }

    /** {@code Class.method}, with the case in brackets where there are several. */
    static String name(ExtensionContext context) {
        var method = context.getRequiredTestMethod();
        return context.getRequiredTestClass().getSimpleName() + "." + method.getName()
                + (method.isAnnotationPresent(EachOf.class) ? "[" + context.getDisplayName() + "]" : "");
    }

    /** The plan of the requested stack, before there is a session. */
    static StackPlan plan(RunRequest request) {
        return harness(request).plan(request.stack());
    }

    static Harness harness(RunRequest request) {
        var environment = Environment.ofProcess();
        return request.harness(new SystemPrograms(environment.getOrDefault("PATH", "")), environment);
    }

    private static OpenSession open(RunRequest request, ExtensionContext context) {
        var needed = ScenarioRun.used(context)
                .ids()
                .map(ids -> request.using(ids, plan(request)))
                .orElse(request);
        return new OpenSession(
                Session.open(
                        needed,
                        ScenarioRun.selection(context).keySet(),
                        harness(needed),
                        Console.ofSystem(needed.commandOptions()),
                        Timekeeper.system()),
                ScenarioRun.store(context));
    }

    /** JUnit closes it after the last scenario, which stores the run's result. */
    private record OpenSession(Session session, Store run) implements JUnitVersion.StoredResource {
        @Override
        public void close() {
            ScenarioRun.finish(run, session.finish(Catalogue.onClassPath().names()));
        }
    }

    /** A parameter's type is a supertype of the stack, or a subclass with a public constructor that takes its settings. */
    static Object stackAs(Class<?> type, ComponentStack stack) {
        if (type.isInstance(stack)) {
            return stack;
        }
        if (!stack.getClass().isAssignableFrom(type)) {
            throw Stacks.mismatch(type, stack);
        }
        return ReflectionSupport.newInstance(type, stack.settings());
    }
}
