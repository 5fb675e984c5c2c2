package aeterna.chaos.docs;

import static aeterna.chaos.docs.GeneratedDocsTest.code;
import static aeterna.chaos.docs.GeneratedDocsTest.table;

import aeterna.chaos.check.LatencyPeriod;
import aeterna.chaos.check.PromiseCatalog;
import aeterna.chaos.check.PromiseCatalog.PromiseReference;
import aeterna.chaos.check.PromiseDescriptor;
import aeterna.chaos.check.Promises;
import aeterna.chaos.model.IsolationLevel;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Topology;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The tables of {@code docs/reference/promises.md}. The ids come from calling each method of {@link Promises}. */
final class PromiseTables {
    private static final Topology TOPOLOGY = new Topology(
            "any",
            6443,
            List.of(
                    new Node("a", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()),
                    new Node("b", Node.NodeRole.WORKER, Map.of(), List.of())),
            List.of());

    record Factory(String method, String id, boolean internal) {}

    private PromiseTables() {}

    static String withKey() throws ReflectiveOperationException {
        var factories = factories();
        return table(
                List.of("key and example", "id", "Java method", "meaning", "also VOID when"),
                PromiseCatalog.WITH_KEY.stream().map(promise -> {
                    var cells = new ArrayList<>(cells(promise.reference(), factories));
                    cells.add(
                            0,
                            "`" + promise.name() + ": " + promise.example() + "`"
                                    + (promise.scope() == PromiseDescriptor.PromiseScope.REQUIRED
                                            ? " (required)"
                                            : ""));
                    return cells;
                }));
    }

    static String withoutKey() throws ReflectiveOperationException {
        var factories = factories();
        return table(
                List.of("id", "Java method", "meaning", "also VOID when"),
                PromiseCatalog.WITHOUT_KEY.stream().map(promise -> cells(promise, factories)));
    }

    private static List<String> cells(PromiseReference promise, List<Factory> factories) {
        var own = factories.stream()
                .filter(factory -> PromiseIds.covers(promise.name(), factory.id()))
                .toList();
        return List.of(
                code(own.stream().map(Factory::id)),
                code(own.stream().filter(factory -> !factory.internal()).map(Factory::method)),
                promise.description(),
                promise.voidWhen());
    }

    static List<Factory> factories() throws ReflectiveOperationException {
        var factories = new ArrayList<Factory>();
        for (var method : Promises.class.getMethods()) {
            if (method.getReturnType() == Promise.class && !method.getName().startsWith("custom")) {

                var api = method.getAnnotation(API.class);
                var internal = api != null && api.status() == API.Status.INTERNAL;
                for (var period : LatencyPeriod.values()) {
                    factories.add(
                            new Factory(method.getName(), create(method, period).id(), internal));
                }
            }
        }
        factories.sort(Comparator.comparing(Factory::id).thenComparing(Factory::method));
        return factories;
    }

    private static Promise create(Method factory, LatencyPeriod period) throws ReflectiveOperationException {
        Map<Class<?>, Object> samples = Map.of(
                Duration.class,
                Duration.ofSeconds(1),
                String.class,
                "NAME",
                String[].class,
                new String[] {"NAME"},
                List.class,
                List.of("NAME"),
                int.class,
                1,
                double.class,
                factory.getName().startsWith("latency") ? 99 : 0.01,
                LatencyPeriod.class,
                period,
                IsolationLevel.class,
                IsolationLevel.SERIALIZABLE,
                Topology.class,
                TOPOLOGY);
        return (Promise) factory.invoke(
                null, Stream.of(factory.getParameterTypes()).map(samples::get).toArray());
    }
}
