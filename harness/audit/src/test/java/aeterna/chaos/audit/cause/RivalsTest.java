package aeterna.chaos.audit.cause;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.model.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class RivalsTest {
    static Collection<Rivals.Rivalry> rivalries() {
        return Rivals.all();
    }

    private static Optional<String> id(Explanation found) {
        return found.cause().map(Explanation.Cause::id);
    }

    @ParameterizedTest
    @MethodSource("rivalries")
    void aRuleIsSilentOnTheHistoryOfItsRival(Rivals.Rivalry rivalry) {
        assertThat(id(rivalry.twins().explain(new Scene(), false))).contains(rivalry.id());
        assertThat(id(rivalry.twins().explain(new Scene(), true))).isNotEqualTo(Optional.of(rivalry.id()));
    }

    @Test
    void everyDocumentedCauseHasARival() throws IOException {
        var documented = Pattern.compile("(?m)^\\| \\**\\[?`([a-z-]+)`")
                .matcher(Files.readString(Path.of("docs/reference/causes.md")))
                .results()
                .map(row -> row.group(1));

        assertThat(documented)
                .containsExactlyInAnyOrderElementsOf(
                        Rivals.all().stream().map(Rivals.Rivalry::id).distinct().toList());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        max-unavailable,             updated-all-at-once
        one-node,                    one-node
        one-zone,                    one-zone
        no-budget,                   no-budget
        budget-too-loose,            budget-keeps-none
        budgets-overlap,             budgets-overlap
        ready-too-early,             always-ready
        local-traffic-only,          local-only
        grace-period-too-short,      killed-while-leaving
        killed-while-starting,       killed-at-start
        evicted-late,                evicted-late
        bare-pod,                    bare-pod
        unschedulable-anti-affinity, pending
        unschedulable-spread,        no-room-without-zone
        unschedulable-host-port,     host-port
        pinned,                      pinned
        no-volume,                   data-in-pod
        bound-to-one-pod,            bound-to-one-pod
        """)
    void theAuditGivesTheSameAdvice(String cause, String rule) {
        var fix = Rivals.first(cause).twins().explain(new Scene(), false).fix();

        assertThat(AuditRules.all())
                .filteredOn(one -> one.about().id().equals(rule))
                .extracting(one -> one.about().fix())
                .containsExactly(fix.orElseThrow().text());
    }
}
