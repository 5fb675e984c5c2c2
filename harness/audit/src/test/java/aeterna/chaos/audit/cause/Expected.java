package aeterna.chaos.audit.cause;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Explanation;
import java.util.stream.Collectors;

/** Assertions about an explanation. */
record Expected(Explanation found) {
    static Expected cause(Explanation found, String id, String workload) {
        assertThat(found.cause().map(Explanation.Cause::id)).as("%s", found).contains(id);
        assertThat(found.cause().orElseThrow().text()).contains(" " + workload);
        return new Expected(found);
    }

    static void noCause(Explanation found) {
        assertThat(found.cause()).isEmpty();
        assertThat(found.fix()).isEmpty();
    }

    /** The patches, each as kind and operations. The parts have single quotes in place of double quotes. */
    void patches(String... parts) {
        assertThat(patches()).contains(parts);
    }

    void advises() {
        noPatch();
        assertThat(found.fix()).isPresent();
    }

    void noPatch() {
        assertThat(patches()).isEmpty();
    }

    private String patches() {
        return found.fix().stream()
                .flatMap(fix -> fix.patches().stream())
                .map(patch -> patch.kind() + " " + patch.namespace() + "/" + patch.name() + " "
                        + patch.jsonPatch().replace('"', '\''))
                .collect(Collectors.joining("\n"));
    }
}
