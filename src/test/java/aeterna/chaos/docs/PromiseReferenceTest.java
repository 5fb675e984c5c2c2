package aeterna.chaos.docs;

import static aeterna.chaos.docs.ReferencePage.code;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.check.LatencyPeriod;
import aeterna.chaos.check.Promises;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Topology;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** {@code docs/promise-reference.md} lists every promise, and {@code docs/verdicts.md} every reason code. */
class PromiseReferenceTest {
    private static final ReferencePage PAGE = ReferencePage.read("promise-reference.md");
    private static final String KEY = "`stack.yaml` key";
    private static final Topology TOPOLOGY = new Topology(
            "any",
            6443,
            List.of(
                    new Node("a", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()),
                    new Node("b", Node.NodeRole.WORKER, Map.of(), List.of())),
            List.of());

    @Test
    void everyMethodIsListedOnce() {
        assertThat(PAGE.codeIn("Java method"))
                .containsExactlyInAnyOrderElementsOf(
                        factories().map(Method::getName).distinct().toList());
    }

    @Test
    void eachRowHasTheIdsOfItsMethodsAndNoEmptyCell() {
        assertThat(PAGE.with("id")).isNotEmpty().allSatisfy(row -> {
            var ids = new HashSet<String>();
            for (var factory : factories()
                    .filter(method -> code(row.get("Java method")).contains(method.getName()))
                    .toList()) {
                for (var period : LatencyPeriod.values()) {
                    ids.add(create(factory, period).id());
                }
            }
            assertThat(code(row.get("id"))).containsExactlyInAnyOrderElementsOf(ids);
            assertThat(code(row.get(KEY))).allMatch(key -> ids.stream().allMatch(id -> PromiseIds.covers(key, id)));
            assertThat(row).containsKeys("meaning", "BROKEN when", "VOID when").doesNotContainValue("");
        });
    }

    /** The keys with spaces are the earlier spellings, which the manual does not show. */
    @Test
    void theKeysAreThoseOfTheStackFile() {
        var schema = new JsonMapper().readTree(Path.of("docs/stack.schema.json"));
        var keys = schema.at("/properties/promises/properties").propertyNames().stream()
                .filter(key -> !key.contains(" "))
                .toList();

        assertThat(PAGE.codeIn(KEY)).isNotEmpty().containsExactlyInAnyOrderElementsOf(keys);
    }

    @Test
    void everyImplicitCheckIsListed() {
        assertThat(PAGE.codeIn("check")).containsExactlyInAnyOrderElementsOf(ImplicitChecks.IDS);
    }

    @Test
    void everyReasonCodeIsExplained() {
        var verdicts = ReferencePage.read("verdicts.md");
        var broken = EnumSet.complementOf(EnumSet.of(Reason.NONE));
        broken.removeAll(Reason.ofVoid());
        var unproven = Stream.concat(Reason.ofVoid().stream(), Stream.of(Reason.ENDED_BY_HEALING, Reason.STUCK));

        assertThat(verdicts.codeIn("BROKEN"))
                .containsExactlyInAnyOrderElementsOf(
                        broken.stream().map(Reason::code).toList());
        assertThat(verdicts.codeIn("VOID"))
                .containsExactlyInAnyOrderElementsOf(unproven.map(Reason::code).toList());
    }

    private static Stream<Method> factories() {
        return Stream.of(Promises.class.getMethods())
                .filter(method ->
                        method.getReturnType() == Promise.class && !method.isAnnotationPresent(Deprecated.class));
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
                Topology.class,
                TOPOLOGY);
        return (Promise) factory.invoke(
                null, Stream.of(factory.getParameterTypes()).map(samples::get).toArray());
    }
}
