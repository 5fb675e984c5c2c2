package aeterna.chaos.docs;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.check.PromiseCatalog;
import aeterna.chaos.extension.Descriptor;
import aeterna.chaos.model.Reason;
import java.util.EnumSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/promises.md} lists every promise, and {@code docs/reference/judging.md} every reason code. */
class PromiseReferenceTest {
    private static final ReferencePage PAGE = ReferencePage.read("reference/promises.md");

    @Test
    void theCatalogDescribesEveryPromise() throws ReflectiveOperationException {
        var ids = PromiseTables.factories().stream().map(factory -> factory.id().replaceFirst("\\..*", ""));

        assertThat(Stream.concat(PromiseCatalog.WITH_KEY.stream(), PromiseCatalog.WITHOUT_KEY.stream())
                        .map(Descriptor::name))
                .containsExactlyInAnyOrderElementsOf(ids.distinct().toList());
    }

    @Test
    void everyImplicitCheckIsListed() {
        assertThat(PAGE.codeIn("check")).containsExactlyInAnyOrderElementsOf(ImplicitChecks.IDS);
    }

    @Test
    void everyReasonCodeIsExplained() {
        var verdicts = ReferencePage.read("reference/judging.md");
        var broken = EnumSet.complementOf(EnumSet.of(Reason.NONE));
        broken.removeAll(Reason.ofVoid());
        var unproven = Stream.concat(Reason.ofVoid().stream(), Stream.of(Reason.ENDED_BY_HEALING, Reason.STUCK));

        assertThat(verdicts.codeIn("BROKEN"))
                .containsExactlyInAnyOrderElementsOf(
                        broken.stream().map(Reason::code).toList());
        assertThat(verdicts.codeIn("VOID"))
                .containsExactlyInAnyOrderElementsOf(unproven.map(Reason::code).toList());
    }
}
