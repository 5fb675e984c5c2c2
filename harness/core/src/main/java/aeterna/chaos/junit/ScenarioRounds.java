package aeterna.chaos.junit;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Runs the scenarios of a gated run in rounds. JUnit runs each test once and class by class, so all rounds take place before the first
 * class, with a launcher for each trial. The tests that Maven or an IDE sees then only report the results.
 */
final class ScenarioRounds implements BeforeAllCallback, InvocationInterceptor {
    @Override
    public void beforeAll(ExtensionContext context) {
        var selected = ScenarioRun.selection(context);
        if (selected.isEmpty() || !ScenarioRun.request(context).trials().usesRounds()) {
            return;
        }
        var request = ScenarioRun.request(context);
        var usually = new LinkedHashMap<String, Duration>();
        selected.forEach((name, scenario) -> {
            if (request.shard()
                    .filter(shard -> shard.idle() || shard.excludes(name))
                    .isEmpty()) {
                usually.put(name, scenario.usually());
            }
        });
        if (!usually.isEmpty()) {
            var session = ScenarioExtension.session(context);
            usually.keySet()
                    .forEach(name -> session.register(
                            name,
                            runner -> ScenarioRun.trial(
                                    request, session, selected.get(name).selector(), runner)));
            store(context).getOrComputeIfAbsent(RoundOutcomes.class, key -> RoundOutcomes.of(session, usually));
        }
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getRoot().getStore(ExtensionContext.Namespace.create(ScenarioRounds.class));
    }

    /** Present if the test has had its trials. */
    static Optional<RoundOutcomes> finished(ExtensionContext context) {
        return ScenarioRun.selection(context).containsKey(ScenarioExtension.name(context))
                ? Optional.ofNullable(store(context).get(RoundOutcomes.class, RoundOutcomes.class))
                : Optional.empty();
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        if (!reported(invocation, context)) {
            invocation.proceed();
        }
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(invocation, method, context);
    }

    @Override
    @SuppressWarnings("unchecked") // JUnit accepts a stream from any factory.
    public <T> T interceptTestFactoryMethod(
            Invocation<T> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        return reported(invocation, context) ? (T) Stream.empty() : invocation.proceed();
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        if (finished(context).isPresent()) {
            invocation.skip();
        } else {
            invocation.proceed();
        }
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        interceptBeforeEachMethod(invocation, method, context);
    }

    private static boolean reported(Invocation<?> invocation, ExtensionContext context) {
        var outcomes = finished(context);
        if (outcomes.isPresent()) {
            invocation.skip();
            outcomes.get().report(ScenarioExtension.name(context));
        }
        return outcomes.isPresent();
    }
}
