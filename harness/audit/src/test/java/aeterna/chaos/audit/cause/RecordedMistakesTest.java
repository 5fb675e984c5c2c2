package aeterna.chaos.audit.cause;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.format.JsonLines;
import aeterna.chaos.manifest.Explainer;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.History;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real runs of the stacks in {@code src/test/mistakes}, without most of their requests and the entries that no rule reads. */
class RecordedMistakesTest {
    static List<Entry> entries(String stack) {
        return JsonLines.read(Path.of("harness/audit/src/test/resources/causes", stack + ".jsonl"), Entry.class);
    }

    private static Explanation explain(String stack, List<Entry> entries) {
        return ServiceLoader.load(Explainer.class)
                .findFirst()
                .orElseThrow()
                .explain(
                        new History(entries),
                        Yaml.readAll(Path.of("src/test/mistakes", stack, "app.yaml")),
                        new TopologyFile(Path.of("kind-config")).read("three-zones"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bakery  | recreate                    | web     | 6  | /spec/strategy/type
        cinema  | no-readiness-probe          | web     | 12 | /readinessProbe
        dairy   | data-in-pod                 | store   | 21 | /persistentVolumeClaim
        florist | single-replica              | catalog | 31 | /spec/replicas
        gallery | unschedulable-anti-affinity | web     | 12 | maxSurge
        harbour | budget-blocks               | web     | 31 | /spec/maxUnavailable
        kiosk   | liveness-restart            | web     | 17 | /livenessProbe/tcpSocket
        laundry | application-not-recovered   | web     |    |
        museum  | one-node                    | web     | 12 | /affinity/podAffinity
        nursery | single-replica              | store   | 5  |
        orchard | volume-in-use               | store   | 1  | Recreate
        pharmacy| unready-published           | web     | 25 | /spec/publishNotReadyAddresses
        quarry  | quota-exceeded              | web     | 31 | /spec/hard/requests.cpu
        ranch   | out-of-memory               | store   | 18 | 256Mi
        stadium | readiness-too-slow          | web     | 16 | /readinessProbe/periodSeconds
        theatre | no-prestop                  | web     | 12 | preStop
        bank    | single-replica              | rates   | 32 | bank-shared/rates
        garage  | single-replica              | store   | 5  |
        hotel   | single-replica              | web     | 5  | /spec/replicas
        mill    | ready-but-failing           | web     |    |
        """)
    void theMistakeIsFound(String stack, String id, String workload, Integer line, String patch) {
        var found = explain(stack, entries(stack));
        var expected = Expected.cause(found, id, workload);
        assertThat(found.cause()
                        .orElseThrow()
                        .place()
                        .map(place -> Integer.valueOf(place.replaceFirst(".*app.yaml:", ""))))
                .isEqualTo(Optional.ofNullable(line));
        if (patch == null) {
            expected.noPatch();
        } else {
            expected.patches(patch);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bakery", "cinema", "dairy", "florist", "gallery", "kiosk", "laundry", "nursery"})
    void theManifestsAloneAreNoCause(String stack) {
        var fault = new History(entries(stack)).injectedAt().orElseThrow();
        var undisturbed = entries(stack).stream()
                .filter(entry -> entry.at() < fault
                        || !(entry instanceof Entry.PodSeen
                                || entry instanceof Entry.RouteSeen
                                || entry instanceof Diagnostic))
                .toList();
        Expected.noCause(explain(stack, undisturbed));
    }
}
