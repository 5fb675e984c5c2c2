package aeterna.chaos.draft;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.AuditReport;
import aeterna.chaos.audit.input.AuditRenderer;
import aeterna.chaos.audit.input.InputFiles;
import aeterna.chaos.audit.input.InputReader;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.process.Output;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The audit and the draft warn of the same failures of the next upgrade. Helm is a fake that generates a new password each time. */
class UpgradeWarningsTest {
    private static final String APP = """
        {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
        ---
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
          spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1.0"}]}}}}
        """;

    @TempDir
    private Path root;

    private final FakePrograms programs = new FakePrograms().installed("helm");
    private int renderings;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    private boolean auditWarns(String source, String rule) {
        var renderer = new AuditRenderer(
                programs, "shop", List.of(), List.of(), ChartCapabilities.ofTestbed(), Map.of(), Optional.empty());
        var input = InputReader.read(
                InputFiles.of(root, List.of(source), Set.of()), InputStream.nullInputStream(), renderer);
        var report = AuditReport.of(
                AuditRules.all(), input, StackDraftTest.TUNED.topology(), false, issue -> Optional.empty());
        assertThat(report.problems()).isEmpty();
        return report.found().stream().anyMatch(found -> found.about().id().equals(rule));
    }

    private boolean draftWarns(String source, String rule) {
        return new SourceListDraft(
                        "shop", List.of(root.resolve(source).toString()), Map.of(), List.of(), List.of(), root)
                .verifiedText("schema", programs, StackDraftTest.TUNED)
                .contains(rule);
    }

    private void chart(String template, String metadata) throws IOException {
        write("chart/Chart.yaml", "name: shop");
        write("chart/templates/secret.yaml", template);
        programs.when("helm template", call -> new Output(0, """
            ---
            # Source: shop/templates/app.yaml
            %s---
            # Source: shop/templates/secret.yaml
            {apiVersion: v1, kind: Secret, metadata: {name: db, %s}, stringData: {password: p%d}}
            """.formatted(APP, metadata, ++renderings), ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {{ randAlphaNum 24 }}                       | labels: {}                                 | true
        {{/* no lookup "v1" */}}{{ include "own" }} | labels: {}                                 | true
        {{- $old := lookup "v1" "Secret" }}         | labels: {}                                 | false
        {{ include "kept" . }}                      | labels: {}                                 | false
        {{ randAlphaNum 24 }}                       | annotations: {helm.sh/hook: pre-install}   | false
        """)
    void aGeneratedPasswordMustBeKept(String template, String metadata, boolean warned)
            throws IOException, InterruptedException {
        chart(template, metadata);
        write(
                "chart/templates/_helpers.tpl",
                "{{ define \"own\" }}{{ end }}{{- define \"kept\" }}{{ include \"library\" . }}{{ end }}");
        write(
                "common/templates/_secrets.tpl",
                "{{ define \"library\" }}{{ (lookup \"v1\" \"Secret\").data }}{{ end }}");
        Files.createDirectory(root.resolve("chart/charts"));
        var tar = new ProcessBuilder("tar", "-czf", "chart/charts/common-1.0.0.tgz", "common").directory(root.toFile());
        assertThat(tar.start().waitFor()).isZero();

        assertThat(List.of(auditWarns("chart", "password-changes"), draftWarns("chart", "password-changes")))
                .containsOnly(warned);
    }

    @Test
    void lookupKeepsNothingUnderArgoCd() throws IOException {
        chart("{{ lookup \"v1\" \"Secret\" }}", "labels: {}");
        write("app.yaml", """
            {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop},
              spec: {source: {repoURL: "https://example.test/shop.git", path: chart}, destination: {namespace: shop}}}
            """);

        assertThat(auditWarns("app.yaml", "password-changes")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        false | name: migrate                                                            | parallelism: 1             | true
        true  | name: migrate                                                            | parallelism: 1             | false
        false | name: migrate                                                            | ttlSecondsAfterFinished: 9 | false
        false | name: migrate-1-0                                                        | parallelism: 1             | false
        false | name: migrate, annotations: {argocd.argoproj.io/hook: PreSync}           | parallelism: 1             | false
        false | name: migrate, annotations: {kustomize.toolkit.fluxcd.io/force: enabled} | parallelism: 1             | false
        false | name: migrate, annotations: {argocd.argoproj.io/sync-options: "Force=true,Replace=true"} | parallelism: 1 | false
        false | name: migrate, annotations: {argocd.argoproj.io/sync-options: Replace=true} | parallelism: 1          | true
        """)
    void aJobWithTheReleasesImageMustBeReplaced(boolean force, String metadata, String spec, boolean warned)
            throws IOException {
        write("apps/app.yaml", APP + """
            ---
            {apiVersion: batch/v1, kind: Job, metadata: {%s},
              spec: {%s, template: {spec: {containers: [{name: migrate, image: "web:1.0"}]}}}}
            """.formatted(metadata, spec));
        write(
                "ks.yaml",
                "{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: shop}, spec: {path: ./apps, force: "
                        + force + "}}");
        var rule = "version-in-immutable-field";

        assertThat(List.of(
                        auditWarns(".", rule),
                        auditWarns("ks.yaml", rule),
                        auditWarns("apps", rule),
                        draftWarns("ks.yaml", rule)))
                .containsOnly(warned);
    }
}
