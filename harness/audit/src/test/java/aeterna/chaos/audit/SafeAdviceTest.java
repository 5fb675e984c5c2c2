package aeterna.chaos.audit;

import static aeterna.chaos.audit.AuditCases.changed;
import static aeterna.chaos.audit.AuditCases.file;
import static aeterna.chaos.audit.AuditCases.findingsOf;
import static aeterna.chaos.audit.AuditCases.severity;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.model.Topology;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Advice does no harm, states no worst case as a fact, and is given once per cause. */
class SafeAdviceTest {
    /** Shared by the audits of one test, because each would parse the schemas again. */
    private final KubernetesFields fields = KubernetesFields.ofRelease();

    private final Audit audit = new Audit(AuditRules.all());

    /** Applies every patch of every rule to every test manifest, one at a time. */
    @Tag("large")
    @ParameterizedTest
    @ValueSource(strings = {"two-zones", "three-zones"})
    void aPatchRemovesItsFindingAndAddsNoneThatIsAsSevere(String topologyName) throws IOException {
        var topology = AuditCases.topology(topologyName);
        var harm = new ArrayList<String>();
        var patching = new HashSet<String>();
        for (var file : manifests()) {
            var objects = Yaml.readAll(file);
            var before = findings(objects, topology);
            for (var found :
                    before.stream().filter(one -> one.patch().isPresent()).toList()) {
                patching.add(found.about().id());
                findings(patched(objects, found), topology).stream()
                        .filter(after -> after.issue().equals(found.issue())
                                || (after.about()
                                                        .severity()
                                                        .compareTo(found.about().severity())
                                                <= 0
                                        && before.stream().noneMatch(old -> isSame(old, after))))
                        .forEach(after -> harm.add(
                                file + ": the patch of " + found.about().id() + " leaves "
                                        + after.about().id()));
            }
        }
        assertThat(harm).isEmpty();
        assertThat(patching).hasSizeGreaterThan(35);
    }

    private static List<Path> manifests() throws IOException {
        try (var files = Files.walk(AuditCases.FILES)) {
            var manifests = new ArrayList<Path>();
            for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
                // The others are runbooks, chart values and labels.
                if (Files.readString(file).contains("apiVersion:")
                        && !Files.readString(file).contains("```")) {
                    manifests.add(file);
                }
            }
            return manifests;
        }
    }

    private List<PlacedIssue> findings(List<Yaml> objects, Topology topology) {
        var manifests = Manifests.of(objects, topology);
        manifests.once(KubernetesFields.class, any -> fields);
        return audit.of(manifests);
    }

    private static boolean isSame(PlacedIssue old, PlacedIssue after) {
        return old.issue().sameAs(after.issue().kind(), after.issue().object())
                && old.about().severity().compareTo(after.about().severity()) <= 0;
    }

    private static List<Yaml> patched(List<Yaml> objects, PlacedIssue found) {
        var patch = Yaml.parse("patch", found.patch().orElseThrow());
        return found.patched()
                .map(target -> objects.stream().map(object -> object.equals(target) ? object.patched(patch) : object))
                .orElseGet(() -> Stream.concat(objects.stream(), Stream.of(patch)))
                .toList();
    }

    @Test
    void aStoreIsNotToldToAddAReplica() {
        assertThat(findingsOf("single-replica", file("cases/advice-harms")))
                .filteredOn(found -> found.issue().object().equals("Deployment/stash"))
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.patch()).isEmpty();
                    assertThat(found.about().fix()).contains("own replication");
                });
    }

    @Test
    void aSingleReplicaIsToldToSurge() {
        assertThat(findingsOf("updated-all-at-once", file("cases/advice-harms")))
                .singleElement()
                .satisfies(found -> assertThat(found.patch().orElseThrow()).contains("maxUnavailable: 0, maxSurge: 1"));
    }

    @Test
    void aSecondReplicaIsAPatchOnceEverythingElseIsThere() {
        assertThat(findingsOf("single-replica", file("cases/ready-for-second-replica")))
                .singleElement()
                .satisfies(found -> assertThat(found.patch()).contains("spec: {replicas: 2}"));
    }

    @Test
    void volumesThatMayShareAZoneAreToldToSpread() {
        assertThat(findingsOf("zone-not-drained", file("cases/room-for-none")))
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.issue().what()).contains("all 3 volumes", "may be in one zone");
                    assertThat(found.about().fix()).startsWith("Spread");
                });
    }

    @Test
    void aDrainThatHangsDoesNotHideAnOutage() {
        assertThat(severity("one-node", file("cases/room-for-none"))).isEqualTo("warning");
    }

    @Test
    void aPolicyWithTheWrongPortIsOneError() {
        assertThat(AuditCases.errors(changed("cases/extra-open-port", "{port: 8080}, {port: 8081}", "{port: 80}")))
                .containsExactly("closed-port");
    }

    @Test
    void causesNameOnlyExistingRules() {
        var ids = AuditRules.all().stream().map(rule -> rule.about().id()).toList();
        Causes.OF.forEach((rule, causes) -> assertThat(ids).contains(rule).containsAll(causes));
    }

    @ParameterizedTest
    @ValueSource(strings = {"123", "null", "no", "1e3", "a, image: x}", "q\"\\", "grün\n#"})
    void namesStayTextInPatches(String name) {
        var text = AuditCases.workload("Deployment", "web", 1, "image: 'web:1', imagePullPolicy: Always")
                .replace("name: main", "name: " + YamlText.of(name));
        var patch = findingsOf("asks-registry-to-start", text).get(0).patch().orElseThrow();
        assertThat(patch).contains("{name: \"");
        assertThat(Yaml.parse("patch", patch).listAt("spec", "template", "spec", "containers"))
                .singleElement()
                .satisfies(container -> assertThat(container.textMap())
                        .isEqualTo(Map.of("name", name, "imagePullPolicy", "IfNotPresent")));
    }
}
