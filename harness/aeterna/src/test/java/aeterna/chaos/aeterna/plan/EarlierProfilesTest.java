package aeterna.chaos.aeterna.plan;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.StackImages;
import aeterna.chaos.aeterna.deploy.StackManifests;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stored profiles that expect findings which only earlier releases reported. */
class EarlierProfilesTest {
    private static final Path STACK = Path.of("stack");

    /** A policy with a peer outside the stack, a policy without one, and two asynchronous clusters. */
    private static final String OBJECTS = """
        {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: outside},
         spec: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {app: elsewhere}}}]}]}}
        ---
        {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: inside},
         spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}}
        ---
        {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: packed}, spec: {instances: 3}}
        ---
        {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: spread},
         spec: {instances: 3, affinity: {podAntiAffinityType: required, topologyKey: topology.kubernetes.io/zone}}}
        """;

    @TempDir
    private Path directory;

    private IssueList findings(String kind, String object) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("profiles")).resolve("stored.yaml"),
                "expected: {" + kind + ": {" + object + ": {any: known}}}\n");
        var topology = new TopologyFile(Path.of("kind-config")).read("three-zones");
        var objects = Yaml.parseAll("test", OBJECTS);
        var found = new ManifestAudit(AuditRules.all()).of(objects, topology);
        return new IssueList(Profile.read(directory, "stored").expected(), found, List.of())
                .withoutRetired(objects, topology, "stored");
    }

    @ParameterizedTest
    @CsvSource({"selects-nothing, NetworkPolicy/outside", "zone-loss, packed"})
    void aRetiredFindingIsANote(String kind, String object) throws IOException {
        var list = findings(kind, object);

        assertThat(list.deviation("stored")).isEmpty();
        assertThat(list.lines()).anyMatch(line -> line.contains("expected " + kind + " " + object));
    }

    @ParameterizedTest
    @CsvSource({
        "selects-nothing, NetworkPolicy/inside",
        "selects-nothing, NetworkPolicy/missing",
        "selects-nothing, Service/outside",
        "closed-port, NetworkPolicy/outside",
        "zone-loss, spread",
        "zone-loss, missing",
        "no-budget, packed"
    })
    void anyOtherStaleExpectationIsAnError(String kind, String object) throws IOException {
        assertThat(findings(kind, object).deviation("stored").map(Problem::getMessage))
                .hasValueSatisfying(
                        message -> assertThat(message).contains("known issue not found: " + kind + " " + object));
    }

    @ParameterizedTest
    @CsvSource({"three-zones", "two-zones"})
    void aReleasedProfileWithAsynchronousReplicationStillDeploys(String topology) throws IOException {
        var profiles =
                Files.createDirectories(directory.resolve("profiles/earlier")).getParent();
        Files.copy(STACK.resolve("profiles/earlier/values.yaml"), profiles.resolve("earlier/values.yaml"));
        Files.copy(STACK.resolve("profiles/recommended.yaml"), profiles.resolve("recommended.yaml"));
        Files.writeString(
                profiles.resolve("stored.yaml"),
                Files.readString(Path.of("src/test/stored/stack/profiles/as-documented.yaml"))
                        .replace("\nexpected:\n", """

                          - patch: Cluster/aeterna-postgres
                            section: own
                            why: asynchronous replication
                            with: {spec: {postgresql: {synchronous: null}}}
                        expected:
                        """));
        var manifests =
                StackManifests.of(AeternaStack.DEFINITION, STACK, Profile.read(directory, "stored"), StackImages.of());

        var list = IssueList.written(
                new ManifestAudit(AuditRules.all()),
                manifests,
                new TopologyFile(Path.of("kind-config")).read(topology));

        assertThat(list.deviation("stored")).isEmpty();
        assertThat(list.lines()).anyMatch(line -> line.contains("expected zone-loss aeterna-postgres"));
    }
}
