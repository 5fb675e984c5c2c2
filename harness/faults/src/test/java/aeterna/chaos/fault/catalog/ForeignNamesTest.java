package aeterna.chaos.fault.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignNamesTest {
    private final FaultCatalog catalog = FaultCatalog.load();

    @ParameterizedTest
    @CsvSource({
        "pod-kill, kill-pod-abruptly",
        "pod-delete[web], kill-pod-abruptly",
        "pod-failure, fail-pod",
        "IOChaos, slow-disk",
        "stresschaos, stress-container-cpu or stress-container-memory",
        "clock-skew, skew-pod-clock",
        "frezee-pod, freeze-pod"
    })
    void aNameSuggestsOurFault(String name, String ours) {
        assertThat(catalog.remedy(name)).startsWith("Did you mean " + ours);
    }

    @Test
    void everySuggestedFaultExists() {
        assertThat(ForeignNames.rows().stream()
                        .flatMap(row -> Stream.of(row.faults().split(" ", -1))))
                .allMatch(name -> catalog.find(name).isPresent());
    }
}
