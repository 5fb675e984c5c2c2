package aeterna.chaos.custom.plan;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.custom.deploy.ChangedWorkloads;
import aeterna.chaos.custom.deploy.ImageOverrides;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.plan.PlanContext;
import aeterna.chaos.stackfile.StackFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CustomUpgradeTest {
    @TempDir
    private Path directory;

    private CustomPlan plan(String name, String from, String to) throws IOException {
        var folder = directory.resolve(name);
        FileUtils.copyDirectory(new File("examples/website"), folder.toFile());
        for (var file : List.of(folder.resolve("stack.yaml"), folder.resolve("website.yaml"))) {
            Files.writeString(file, Files.readString(file).replace(from, to));
        }
        var context = new PlanContext(Path.of(""), null, ImageMode.OFFLINE, new FakePrograms());
        return new CustomPlan(
                context,
                null,
                StackFile.read(folder.resolve("stack.yaml")),
                Optional.empty(),
                new ImageOverrides(Map.of()));
    }

    private UpgradeClients clients(String from, String to) throws IOException {
        var two = "  visitor: {http: \"web:80/\"}\n  admin: {http: \"web:80/admin\"}";
        var reference = plan("reference", "  visitor: {http: \"web:80/\"}", two);
        var release = plan("release", "  visitor: {http: \"web:80/\"}", two.replace(from, to));
        return new UpgradeClients(reference.file(), release.file());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    /admin                             | /other                      | []      | []
    admin:                             | staff:                      | []      | [staff]
    admin: {http: "web:80/admin"}      | staff: {http: "web:80/new"} | [admin] | [staff]
    admin: {http: "web:80/admin"}      | ''                          | [admin] | []
    """)
    void theClientsOfTheReferenceRunUnlessTheReleaseRemovesThem(String from, String to, String removed, String added)
            throws IOException {
        var clients = clients(from, to);

        assertThat(clients.removed()).hasToString(removed);
        assertThat(clients.added()).hasToString(added);
        assertThat(clients.noneRemains()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    ''                                                                                                   | web    | 70
    plannedEvents: {faults: ["roll-out[web]"], promises: {recoveryTime: 5s}}                             | web    | 5
    plannedEvents: {faults: ["roll-out[web]"], promises: {recoveryTime: 5s}}                             | web db | 70
    plannedEvents: {faults: [upgrade-from-reference], promises: {recoveryTime: 5s}}                      | web db | 5
    experiments: {r: {fault: {roll-out: {workload: web}}, promises: {recoveryTime: 4s}}}                 | web    | 4
    upgrade: {promises: {recoveryTime: 3s}}                                                              | web db | 3
    """)
    void anUpgradeHasThePromisesOfARollout(String section, String replaced, int seconds) throws IOException {
        var file = plan("release", "clients:", section + "\nclients:").file();

        assertThat(file.upgradeReplacing(List.of(replaced.split(" "))).times().recoveryTime())
                .hasSeconds(seconds);
    }

    @Test
    void onlyAChangedPodTemplateReplacesAWorkload() throws IOException {
        var reference = plan("reference", "a", "a").manifests();

        assertThat(ChangedWorkloads.between(
                        reference,
                        plan("probe", "periodSeconds: 2", "periodSeconds: 9").manifests()))
                .containsExactly("web");
        assertThat(ChangedWorkloads.between(
                        reference, plan("same", "70s", "71s").manifests()))
                .isEmpty();
        var image = reference.images().iterator().next();
        assertThat(ChangedWorkloads.between(reference, reference.withImages(Map.of(image, "web:2"))))
                .containsExactly("web");
    }
}
