package aeterna.chaos.docs;

import static aeterna.chaos.docs.ReferencePage.code;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Capability;
import aeterna.chaos.model.Target;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code docs/faults.md} lists every fault, and agrees with the code. */
class FaultReferenceTest {
    private static final ReferencePage PAGE = ReferencePage.read("faults.md");
    private static final Target ANY = new AnyTarget();

    private record AnyTarget() implements Target {
        @Override
        public BlastRadius resolve(RandomGenerator chance) {
            return BlastRadius.none();
        }
    }

    @Test
    void eachFaultIsListedOnceInBothTables() {
        var names = Stream.of(FaultKind.values()).map(kind -> "`" + kind + "`").toList();
        for (var column : List.of("effect", "witness")) {
            assertThat(PAGE.with("fault", column))
                    .extracting(row -> row.get("fault"))
                    .containsExactlyInAnyOrderElementsOf(names);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theRowsOfAFaultAgreeWithIt(FaultKind kind) {
        var fault = kind.on(new FaultKind.Aims(ANY, ANY, ANY, ANY, ANY, "container", "/data", "program"));
        var usage = row(kind, "effect");
        var safety = row(kind, "witness");
        var targets = kind.aims().stream().map(Object::toString).collect(Collectors.joining(", "));

        assertThat(usage)
                .containsEntry("effect", kind.description())
                .containsEntry("target", targets.isEmpty() ? "none" : targets);
        assertThat(usage.get("Java")).startsWith("`" + fault.getClass().getSimpleName() + ".");
        assertThat(numbers(usage.get("parameters and defaults"))).containsAll(numbers(fault.toString()));
        assertThat(safety).containsEntry("witness", kind.witness());
        assertRollbackAndNeeds(safety, fault);
    }

    static Stream<Method> otherFaults() {
        return Stream.of(FaultKind.class.getMethods())
                .filter(method -> Modifier.isStatic(method.getModifiers())
                        && Fault.class.isAssignableFrom(method.getReturnType()));
    }

    @ParameterizedTest
    @MethodSource("otherFaults")
    void theRowOfAFaultOutsideTheCatalogueAgreesWithIt(Method factory) throws ReflectiveOperationException {
        var fault = (Fault) factory.invoke(null, ANY);

        assertThat(PAGE.with("name", "Java"))
                .filteredOn(row -> row.get("Java").contains("FaultKind." + factory.getName() + "("))
                .singleElement()
                .satisfies(row -> {
                    assertThat(numbers(row.get("effect"))).containsAll(numbers(fault.toString()));
                    assertRollbackAndNeeds(row, fault);
                });
    }

    @Test
    void theJavaColumnNamesEveryPublicFaultAndOnlyExistingMethods() throws ClassNotFoundException, IOException {
        var home = Fault.class.getPackageName();
        var calls =
                PAGE.codeIn("Java").stream().map(call -> call.split("[.(]", -1)).toList();
        for (var call : calls) {
            assertThat(Class.forName(home + "." + call[0]).getMethods())
                    .extracting(Method::getName)
                    .contains(call[1]);
        }
        var faults = new ArrayList<String>();
        try (var sources = Files.list(Path.of("harness/java", home.replace('.', '/')))) {
            for (var file : sources.map(path -> path.getFileName().toString())
                    .filter(name -> name.matches("\\w+\\.java"))
                    .toList()) {
                var type = Class.forName(home + "." + file.replace(".java", ""));
                if (Fault.class.isAssignableFrom(type)
                        && !type.isInterface()
                        && Modifier.isPublic(type.getModifiers())) {
                    faults.add(type.getSimpleName());
                }
            }
        }
        assertThat(calls).extracting(call -> call[0]).containsAll(faults);
    }

    @Test
    void everyCapabilityIsExplained() {
        assertThat(PAGE.with("capability"))
                .extracting(row -> List.of(row.get("capability"), row.get("the cluster must have")))
                .containsExactlyInAnyOrderElementsOf(Stream.of(Capability.values())
                        .map(one -> List.of("`" + one + "`", one.inWords()))
                        .toList());
    }

    private static void assertRollbackAndNeeds(Map<String, String> row, Fault fault) {
        assertThat(row.get("rollback").equals("none")).as("has no rollback").isEqualTo(fault instanceof OneShotFault);
        assertThat(code(row.get("needs")))
                .containsExactlyInAnyOrderElementsOf(
                        fault.requires().stream().map(Capability::name).toList());
    }

    private static Map<String, String> row(FaultKind kind, String column) {
        return PAGE.with("fault", column).stream()
                .filter(row -> row.get("fault").equals("`" + kind + "`"))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> numbers(String text) {
        return Pattern.compile("\\d+")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
