package aeterna.chaos.docs;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.compatibility.ApiTypes;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.model.testbed.Capability;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/api.md} lists the faults of the Java API, and {@code docs/reference/faults.md} the capabilities. */
class FaultReferenceTest {
    private static final ReferencePage PAGE = ReferencePage.read("reference/faults.md");
    private static final ReferencePage API = ReferencePage.read("reference/api.md");

    @Test
    void theJavaColumnNamesEveryPublicFaultAndOnlyExistingMethods() throws ClassNotFoundException, IOException {
        var home = Fault.class.getPackageName();
        var calls =
                API.codeIn("Java").stream().map(call -> call.split("[.(]", -1)).toList();
        for (var call : calls) {
            assertThat(Class.forName(home + "." + call[0]).getMethods())
                    .extracting(Method::getName)
                    .contains(call[1]);
        }
        var faults = ApiTypes.all().stream()
                .filter(type -> Fault.class.isAssignableFrom(type) && !type.isInterface())
                .map(Class::getSimpleName)
                .toList();
        assertThat(calls).extracting(call -> call[0]).containsAll(faults);
    }

    @Test
    void everyCapabilityIsExplained() {
        assertThat(PAGE.with("capability"))
                .extracting(row -> List.of(row.get("capability"), row.get("the cluster must have")))
                .containsExactlyInAnyOrderElementsOf(Stream.of(Capability.values())
                        .map(one -> List.of("`" + one + "`", one.requirement()))
                        .toList());
    }
}
