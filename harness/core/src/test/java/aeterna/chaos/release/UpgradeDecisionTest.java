package aeterna.chaos.release;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.custom.deploy.ImageOverrides;
import aeterna.chaos.custom.plan.CustomPlan;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fault.change.ChangeScope;
import aeterna.chaos.fault.change.VersionStep;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.PlanContext;
import aeterna.chaos.session.ResolvedVersion;
import aeterna.chaos.session.StackRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a run with a reference decides before it has a testbed. The release has the images acme/web, acme/worker and postgres. */
class UpgradeDecisionTest {

    private static final String BOTH = "{acme/web: {run: x}, acme/worker: {run: x}}";

    @TempDir
    private Path directory;

    private String worker = "acme/worker:TAG";
    private String build = "";
    private String base = "scratch";
    private String tag = "1.0";
    private String name = "shop";
    private String command = "";
    private List<String> unbuilt = List.of();
    private Map<String, String> releaseNames = Map.of();
    private Map<String, String> referenceNames = Map.of();
    private UpgradeMode mode = UpgradeMode.ROLL_BACK;

    private ResolvedVersion version(
            String version, String stack, Map<String, String> named, Collection<String> otherBuilds, int replicas)
            throws IOException {
        var folder = Files.createDirectories(directory.resolve(version));
        Files.writeString(folder.resolve("Dockerfile"), "FROM golang:1.25 AS build\nFROM build\nFROM " + base);
        var written = Stream.of("acme/web:TAG", worker, "postgres:17")
                .map(image -> image.replace("TAG", tag))
                .toList();
        Files.writeString(
                folder.resolve("app.yaml"), """
            {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
            ---
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: %d, template: {spec: {containers: [
              {name: a, image: "%s"}, {name: b, image: "%s"}, {name: c, image: "%s"}]}}}}
            """.formatted(replicas, written.get(0), written.get(1), written.get(2)));
        var file = Files.writeString(folder.resolve("stack.yaml"), """
            stack: %s
            deploy: [app.yaml%s]
            build: %s
            clients: {web: {http: "web:80/"}}
            promises: {recoveryTime: 20s, redundancyTime: 1m}
            """.formatted(
                stack, command.isEmpty() ? "" : ", {run: '" + command + "'}", build.isEmpty() ? "null" : build));
        var request =
                StackRequest.own(file, List.of(), Duration.ofMinutes(1), false).withImages(named);
        var plan = new CustomPlan(
                new PlanContext(Path.of(""), null, ImageMode.OFFLINE, new FakePrograms()),
                null,
                request.own().orElseThrow().file(),
                Optional.empty(),
                new ImageOverrides(named));
        plan.validate();
        var images = new TreeMap<String, Image>();
        // The image of a container client is no part of the release.
        images.put("acme/k6:latest", new Image("k6", Image.Flavour.REAL, "acme/k6:latest", "k6", "k6"));
        for (var image : written) {
            var id = image + (otherBuilds.stream().anyMatch(image::startsWith) ? " new" : "");
            images.put(image, new Image(image, Image.Flavour.REAL, image, id, id));
        }
        return new ResolvedVersion(request, plan, images);
    }

    /** @param changed code, manifest, both or nothing for a revision, and file for another stack file */
    private VersionDifference difference(String changed, String... otherBuilds) throws IOException {
        var manifest = changed.matches("manifest|both|file");
        var files = new ChangedFiles(
                manifest ? List.of("app.yaml") : List.of(),
                changed.matches("code|both") ? List.of("main.go") : List.of(),
                unbuilt);
        return new VersionDifference(
                version("release", name, releaseNames, List.of(otherBuilds), manifest ? 3 : 2),
                version("reference", "shop", referenceNames, List.of(), 2),
                changed.endsWith("file") ? Optional.empty() : Optional.of(files));
    }

    private String outcome(String changed, String... otherBuilds) throws IOException {
        var decision = UpgradeDecision.of(difference(changed, otherBuilds), mode, Set.of());
        return !decision.unproven().isEmpty()
                ? "unproven"
                : decision.unchanged() ? "unchanged" : decision.upgrade().isPresent() ? "tested" : "waived";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                                          | code      | ''       | unproven
        ''                                          | both      | ''       | unproven
        ''                                          | code      | postgres | unproven
        ''                                          | nothing   | ''       | unproven
        ''                                          | same file | ''       | unproven
        ''                                          | manifest  | ''       | tested
        ''                                          | file      | ''       | tested
        none                                        | both      | ''       | tested
        none                                        | code      | ''       | unchanged
        none                                        | same file | ''       | unproven
        {postgres: none}                            | both      | ''       | unproven
        {acme/web: {run: x}}                        | code      | acme/web | unproven
        {acme/web: {run: x}}                        | code      | ''       | unproven
        {acme/web: {run: x}, acme/worker: none}     | code      | acme/web | tested
        {acme/web: {run: x}, acme/worker: {run: x}} | code      | acme/web | tested
        {acme/web: {run: x}, acme/worker: {run: x}} | both      | ''       | tested
        {acme/web: {run: x}, acme/worker: {run: x}} | code      | ''       | unchanged
        """)
    void codeThatMayBeInNoImageIsUnproven(String builds, String changed, String otherBuild, String expected)
            throws IOException {
        build = builds;

        assertThat(otherBuild.isEmpty() ? outcome(changed) : outcome(changed, otherBuild))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"worker:latest, unproven", "worker:TAG, unproven", "acme/worker:7, unproven", "grafana/agent:7, tested"
    })
    void anImageThatLooksLikeTheTeamsMustBeBuiltToo(String image, String expected) throws IOException {
        build = "{acme/web: {run: x}}";
        worker = image;

        assertThat(outcome("code", "acme/web")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"'', unproven", "', grafana/agent: none, postgres: none', tested"})
    void codeOfADockerfileThatNoBuildUsesMayBeInAnyOtherImage(String marked, String expected) throws IOException {
        build = "{acme/web: {run: x}" + marked + "}";
        worker = "grafana/agent:7";
        unbuilt = List.of("main.go");

        assertThat(outcome("code", "acme/web")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"acme/base, unproven", "acme/base:3, unchanged", "scratch, unchanged"})
    void aBaseImageWithAMovingTagMayHaveTheCode(String from, String expected) throws IOException {
        build = "{acme/web: {context: .}, acme/worker: none, postgres: none}";
        base = from;
        unbuilt = List.of("main.go");

        assertThat(outcome("code")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"target/app.jar, unproven", "wheels, unchanged"})
    void compiledOutputFromTheWorkingTreeMakesBothBuildsAlike(String untracked, String expected) throws IOException {
        build = "{acme/web: {context: ., untracked: " + untracked + "}, acme/worker: none}";

        assertThat(outcome("code")).isEqualTo(expected);
    }

    @Test
    void aMovingTagIsOneBuildForBothStackFiles() throws IOException {
        tag = "dev";

        assertThat(outcome("file")).isEqualTo("unproven");
    }

    @Test
    void namedImagesCountOnlyIfEachVersionHasItsOwn() throws IOException {
        releaseNames = Map.of("acme/web", "web:pr", "acme/worker", "worker:pr");
        assertThat(outcome("code", "acme/")).isEqualTo("tested");
        assertThat(outcome("code")).isEqualTo("unproven");

        referenceNames = releaseNames;
        assertThat(outcome("code")).isEqualTo("unproven");

        referenceNames = Map.of("acme/web", "web:main", "acme/worker", "worker:main");
        assertThat(outcome("code")).isEqualTo("unchanged");
    }

    @Test
    void aNamedReferenceThatIsTheReleasesOwnBuildProvesNothing() throws IOException {
        build = BOTH;
        referenceNames = Map.of("acme/web", "acme/web:latest");

        assertThat(outcome("code")).isEqualTo("unproven");
        assertThat(outcome("code", "acme/web")).isEqualTo("tested");
    }

    @Test
    void aScriptMayHaveChangedUnseen() throws IOException {
        build = BOTH;
        command = "./migrate.sh";
        assertThat(outcome("code")).isEqualTo("tested");

        command = "kubectl exec deploy/web -- migrate";
        assertThat(outcome("code")).isEqualTo("unchanged");
    }

    @Test
    void onlyTheUserWaivesAStepAndNoWaiverCoversTheCode() throws IOException {
        name = "store";
        assertThat(outcome("manifest")).isEqualTo("unproven");

        mode = UpgradeMode.OFF;
        assertThat(outcome("manifest")).isEqualTo("waived");
        assertThat(outcome("both")).isEqualTo("unproven");
    }

    @ParameterizedTest
    @CsvSource({"ROLL_BACK, 0", "FORWARD_ONLY, 1", "OFF, 1"})
    void aWaivedStepIsListed(UpgradeMode chosen, int lines) throws IOException {
        assertThat(UpgradeDecision.of(difference("manifest"), chosen, Set.of()).waived())
                .hasSize(lines);
    }

    @Test
    void everyRebuiltImageMustRunInTheUpgrade() throws IOException {
        build = BOTH;
        var difference = difference("code", "acme/web", "postgres");
        var plan = difference
                .release()
                .plan()
                .upgradeFrom(difference.reference().plan())
                .orElseThrow();

        var expected =
                new StepImages(difference.reference(), difference.release()).expected(plan, difference.rebuilt(), 0);

        assertThat(expected.required()).containsExactly("acme/web:1.0");
        assertThat(expected.release()).containsEntry("acme/web:1.0", "acme/web:1.0 new");
        assertThat(expected.reference()).containsEntry("acme/web:1.0", "acme/web:1.0");
    }

    @Test
    void aTagOfBothVersionsGetsTheBuildOfEachStep() throws Exception {
        var difference = difference("code", "acme/web");
        var events = new ArrayList<String>();
        var step = new StepImages(difference.reference(), difference.release())
                .around(
                        new VersionStep() {
                            @Override
                            public ChangeScope scope() {
                                return new ChangeScope(List.of(), List.of());
                            }

                            @Override
                            public List<String> prepare() {
                                events.add("prepare");
                                return List.of();
                            }

                            @Override
                            public void forward(Runnable restartReaders) {
                                events.add("upgrade");
                            }

                            @Override
                            public void back(Runnable restartReaders) {
                                events.add("rollback");
                            }
                        },
                        images -> images.forEach(image -> events.add(image.build())));

        step.prepare();
        step.forward(() -> {});
        step.back(() -> {});

        assertThat(events).containsExactly("prepare", "acme/web:1.0 new", "upgrade", "acme/web:1.0", "rollback");
    }
}
