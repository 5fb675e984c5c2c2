package aeterna.chaos.docs;

import aeterna.chaos.extension.Key;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.catalog.FaultBuilder;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.catalog.FaultDescriptor;
import aeterna.chaos.fault.catalog.ForeignNames;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.plan.DefaultTargets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The table of {@code docs/reference/faults.md}. */
final class FaultTable {
    private FaultTable() {}

    static String markdown() {
        return GeneratedDocsTest.table(
                List.of("fault", "effect", "target", "parameters", "duration", "needs", "explore"),
                FaultCatalog.load().all().stream().map(FaultTable::row));
    }

    static String foreignNames() {
        return GeneratedDocsTest.table(
                List.of("Chaos Mesh", "Litmus", "here"),
                ForeignNames.rows().stream()
                        .map(row -> List.of(
                                row.chaosMesh().replaceFirst(" (.+)", " `$1`"),
                                code(row.litmus()),
                                code(row.faults()))));
    }

    private static String code(String names) {
        return names.replaceAll("\\S+", "`$0`").replace(" ", ", ");
    }

    private static List<String> row(FaultDescriptor descriptor) {
        var form = descriptor.targets();
        var combines = form.roles().isEmpty() && form != FaultForm.NONE;
        var any = DefaultTargets.ANY_POD;
        var values = descriptor.parameters().stream().collect(Collectors.toMap(Key::name, key -> "/sample"));
        var fault = FaultBuilder.unaimed().build(new DefaultTargets(any, any, any, values).spec(descriptor.name()));
        return List.of(
                "`" + descriptor.name() + "`",
                descriptor.description(),
                form.inWords().replaceAll("\\b(?!pods|or|none)\\w+", "`$0`"),
                descriptor.parameters().stream().map(FaultTable::parameter).collect(Collectors.joining(" ")),
                form == FaultForm.STEPS
                        ? "per step"
                        : form == FaultForm.COMBINATION ? "as its faults" : fault instanceof HeldFault ? "yes" : "no",
                combines
                        ? "as its faults"
                        : GeneratedDocsTest.code(
                                fault.requires().stream().map(Capability::name).sorted()),
                descriptor
                        .effect()
                        .map(effect -> effect.name().toLowerCase(Locale.ROOT))
                        .orElse(""));
    }

    private static String parameter(Key<?> key) {
        return "`" + key + "` ("
                + key.defaultText().map(text -> "`" + text + "`").orElse(key.isRequired() ? "required" : "optional")
                + "): " + key.description();
    }
}
