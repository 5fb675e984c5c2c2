package aeterna.chaos.aeterna.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.StackImages;
import aeterna.chaos.aeterna.plan.ManifestAudit;
import aeterna.chaos.audit.Audit;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.audit.rules.KubernetesRules;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each profile says of itself is what the audit finds, on both topologies. */
class ProfilesTest {
    private static final Path FOLDER = Path.of("stack");

    private static Topology topology(String name) {
        return new TopologyFile(Path.of("kind-config")).read(name);
    }

    /** @param upstream the components that run upstream's software */
    private static List<Yaml> objects(String profile, String... upstream) {
        return StackManifests.of(
                        AeternaStack.DEFINITION, FOLDER, Profile.read(FOLDER, profile), StackImages.of(upstream))
                .objects();
    }

    @ParameterizedTest
    @CsvSource({
        "recommended, three-zones, '', 0",
        "recommended, two-zones, '', 2",
        "recommended, three-zones, api cache opal qdrant, 0",
        "recommended, two-zones, api cache opal qdrant, 2",
        "as-documented, three-zones, '', 10",
        "as-documented, two-zones, '', 15",
        "as-documented, three-zones, api opal qdrant, 10",
        "as-documented, two-zones, api opal qdrant, 15"
    })
    void aProfileListsItsKnownIssues(String profile, String topology, String upstream, int issues) {
        var known =
                Profile.read(FOLDER, profile).expected().on(topology(topology)).ofKinds(ManifestAudit.KINDS);

        var found = ManifestAudit.distinct(new ManifestAudit(AuditRules.all())
                .of(objects(profile, upstream.isEmpty() ? new String[0] : upstream.split(" ")), topology(topology)));

        assertThat(found).filteredOn(issue -> !known.has(issue)).isEmpty();
        assertThat(known.missingFrom(found)).isEmpty();
        assertThat(found).hasSize(issues);
    }

    @ParameterizedTest
    @CsvSource({"''", "api cache opal pooler postgres qdrant"})
    void nothingWorseThanAHintIsFoundInWhatIsRecommended(String upstream) {
        var manifests = Manifests.of(
                objects("recommended", upstream.isEmpty() ? new String[0] : upstream.split(" ")),
                topology("three-zones"));

        assertThat(new Audit(KubernetesRules.all()).of(manifests))
                .filteredOn(found -> found.about().severity() != Severity.INFO)
                .isEmpty();
    }

    @Test
    void whatIsAppliedHasOnlyFieldsThatKubernetesHas() {
        var fields = KubernetesFields.ofRelease();
        var objects = objects("as-documented");

        assertThat(objects).hasSizeGreaterThan(50);
        assertThat(objects.stream().map(fields::known).flatMap(object -> fields.unknown(object).stream()))
                .isEmpty();
    }

    /** CloudNativePG's resources by the schema of its pinned release, everything else by Kubernetes'. */
    @ParameterizedTest
    @CsvSource({
        "recommended, ''",
        "recommended, cache",
        "recommended, qdrant",
        "recommended, opal",
        "recommended, api",
        "recommended, api cache opal qdrant",
        "as-documented, ''",
        "as-documented, api opal qdrant"
    })
    void upstreamObjectsHaveOnlyFieldsThatTheirApisKnow(String profile, String upstream) {
        var fields = KubernetesFields.ofRelease();
        var known = Profile.read(FOLDER, profile).expected();

        var objects = objects(profile, upstream.isEmpty() ? new String[0] : upstream.split(" "));

        assertThat(objects)
                .allSatisfy(object -> assertThat(fields.unknown(object))
                        .as(ManifestChange.id(object))
                        .allMatch(path -> known.has(Issue.Kind.DROPPED, ManifestChange.id(object) + " " + path)));
        assertThat(objects.stream()
                        .map(object -> object.get("kind").text())
                        .filter(kind ->
                                List.of("Cluster", "Pooler", "Dragonfly").contains(kind))
                        .count())
                .isEqualTo(1 + (upstream.contains("cache") ? 1 : 0) + (profile.equals("recommended") ? 1 : 0));
    }

    @Test
    void whatReplacesAComponentNeedsNoneOfItsImages() {
        assertThat(objects("recommended", "cache", "qdrant", "opal", "api").stream()
                        .map(Yaml::document))
                .noneMatch(text -> text.contains("registry/redis:"))
                .anyMatch(text -> text.contains("registry/real.qdrant:1"))
                .anyMatch(text -> text.contains("registry/real.opal:1"))
                .anyMatch(text -> text.contains("registry/real.api:1"))
                .anyMatch(text -> text.contains("registry/real.postgres:1"));
    }

    @ParameterizedTest
    @CsvSource({"recommended", "partners"})
    void theSidecarFindsTheResidentBarmanFirst(String profile) throws Exception {
        var specs = objects(profile).stream().collect(Collectors.toMap(ManifestChange::id, object -> object));
        var source = specs.get("Cluster/aeterna-postgres")
                .get("spec")
                .get("projectedVolumeTemplate")
                .get("sources")
                .list()
                .get(0)
                .get("configMap");
        var programs = specs.get("ConfigMap/" + source.get("name").text()).get("data");

        assertThat(source.get("items").list()).hasSize(3).allSatisfy(item -> {
            var key = item.get("key").text();
            assertThat(item.get("path").text()).startsWith("barman/");
            assertThat(programs.get(key).text())
                    .isEqualTo(
                            Files.readString(FOLDER.resolve("backup/resident").resolve(key)));
        });
        assertThat(specs.get("ObjectStore/aeterna-backups").document()).contains("/projected/barman:/venv/bin:");
    }

    @ParameterizedTest
    @CsvSource({"as-documented", "operator-defaults"})
    void theBackupPluginIsAsShipped(String profile) {
        assertThat(objects(profile).stream().map(Yaml::document))
                .anyMatch(text -> text.contains("AWS_MAX_ATTEMPTS"))
                .noneMatch(text -> text.contains("barman-resident") || text.contains("/projected"));
    }

    @Test
    void aBasedProfileOnlySaysWhatItsBaseSaysToo(@TempDir Path stack) throws Exception {
        var profiles = Files.createDirectory(stack.resolve("profiles"));
        Files.writeString(profiles.resolve("base.yaml"), "postgres: {ttl: 20}\n");
        Files.writeString(profiles.resolve("other.yaml"), "basedOn: base\npostgres:\n  tll: 30\n");

        assertThatThrownBy(() -> Profile.read(stack, "other"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("other.yaml:3: the base profile does not define postgres.tll");
    }

    @Test
    void aChangeOfWhatIsNotThereIsRefused(@TempDir Path stack) throws Exception {
        var profiles = Files.createDirectory(stack.resolve("profiles"));
        Files.writeString(
                profiles.resolve("p.yaml"), "changes:\n- {remove: Service/nobody, section: any, why: because}\n");
        var manifestChange =
                ManifestChange.read(Profile.read(stack, "p").changes().get(0));

        assertThatThrownBy(() -> manifestChange.in(List.of()))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("p.yaml:2: there is no object Service/nobody");
    }

    /** What the operator is installed by stays as it is, but for what the profile says of it. */
    @ParameterizedTest
    @CsvSource({"recommended, 2", "as-documented, 1"})
    void theOperatorIsDeployedAsTheProfileSays(String profile, int replicas) throws Exception {
        var operator = Files.readString(Path.of(StackImages.OPERATORS.get("postgres")));
        var manifests =
                StackManifests.of(AeternaStack.DEFINITION, FOLDER, Profile.read(FOLDER, profile), StackImages.of());

        var objects = Yaml.parseAll("operator", manifests.operator("postgres", operator));

        assertThat(objects).hasSize(2);
        var spec = objects.get(1).get("spec");
        assertThat(spec.get("replicas").number(0, 9)).isEqualTo(replicas);
        assertThat(spec.document()).contains("image: ghcr.io/cloudnative-pg/", "--leader-lease-duration=");
        assertThatThrownBy(() -> manifests.operator("postgres", "kind: Namespace"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("there is no object Deployment/cnpg-controller-manager");
    }

    /** As it comes, it runs once. */
    @Test
    void theCachesOperatorRunsTwice() {
        var manifests = StackManifests.of(
                AeternaStack.DEFINITION, FOLDER, Profile.read(FOLDER, "recommended"), StackImages.of("cache"));

        var operator = manifests.operator("cache", """
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: dragonfly-operator-controller-manager
            spec: {replicas: 1, template: {spec: {affinity: {nodeAffinity: {}}, containers: [{name: manager}]}}}
            """);

        var spec = Yaml.parse("operator", operator).get("spec");
        assertThat(spec.get("replicas").number(0, 9)).isEqualTo(2);
        assertThat(spec.document()).contains("nodeAffinity", "podAntiAffinity", "name: manager");
    }
}
