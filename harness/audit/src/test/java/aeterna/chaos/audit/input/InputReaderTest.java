package aeterna.chaos.audit.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import aeterna.chaos.audit.Allowance;
import aeterna.chaos.audit.AuditInput;
import aeterna.chaos.audit.Command;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Problem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What people give is read, or they are told what is wrong with it and where; and the rest is read all the same. */
class InputReaderTest {
    private static final String SERVICE = "apiVersion: v1\nkind: Service\nmetadata:\n  name: api\n";

    @TempDir
    private Path folder;

    private AuditInput read(String... given) {
        return InputReader.read(folder, List.of(given), InputStream.nullInputStream());
    }

    private AuditInput readText(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
        return read(name);
    }

    private static List<String> places(AuditInput input) {
        return input.objects().stream()
                .map(object -> KubeObjects.id(object) + " " + object.place())
                .toList();
    }

    private static List<String> told(AuditInput input) {
        return input.problems().stream()
                .map(problem -> problem.getMessage() + " | " + problem.remedy())
                .toList();
    }

    @Test
    void whatIsBrokenIsToldWithLineAndColumnAndTheRestIsRead() throws IOException {
        var input = readText("all.yaml", SERVICE + "---\nkind: [Pod\n---\n" + SERVICE.replace("api\n", "db\n"));

        assertThat(places(input)).containsExactly("Service/api all.yaml:1", "Service/db all.yaml:8");
        assertThat(input.problems())
                .singleElement()
                .extracting(Problem::getMessage)
                .asString()
                .startsWith("all.yaml:")
                .contains("column");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, ''", "UTF-8, '\uFEFF'", "UTF-16LE, '\uFEFF'", "UTF-16BE, '\uFEFF'"})
    void encodingsAndLineEndsMakeNoDifference(String charset, String mark) throws IOException {
        var text = mark + ("# é\n" + SERVICE).replace("\n", "\r\n");
        Files.write(folder.resolve("a.yaml"), text.getBytes(Charset.forName(charset)));

        var input = read("a.yaml");

        assertThat(told(input)).isEmpty();
        assertThat(places(input)).containsExactly("Service/api a.yaml:2");
    }

    @Test
    void anotherCodePageIsNamedWithItsLine() throws IOException {
        Files.write(folder.resolve("a.yaml"), (SERVICE + "# é\n").getBytes(StandardCharsets.ISO_8859_1));

        assertThat(told(read("a.yaml")))
                .singleElement()
                .asString()
                .startsWith("a.yaml:5: ")
                .contains("UTF-8");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'apiVersion: v1\nkind: Pod\nmetadata:\n\tname: x\n' | a.yaml:4: | Indent with spaces",
                "'apiVersion: v1\nkind: Pod\nkind: Pod\n' | a.yaml: | ",
                "'apiVersion: v1\nkind: Pod\nspec:\n  x: {{ .Values.x }}\n' | looks like a template | render",
                "'{{- if .Values.x }}\napiVersion: v1\nkind: Pod\n{{- end }}\n' | looks like a template | render",
                "'' | a.yaml is empty | manifests",
                "'\n\n' | a.yaml is empty | manifests",
                "'replicas: 3\n' | a.yaml contains no Kubernetes object | manifests",
                "'just a sentence\n' | a.yaml contains no Kubernetes object | manifests",
                "'a: &a [b, b]\nb: &b [*a, *a, *b]\n' | aliases | ",
            })
    void whatCannotBeReadIsSaidClearly(String text, String what, String remedy) throws IOException {
        var input = readText("a.yaml", text);

        assertThat(told(input)).singleElement().asString().contains(what).contains(remedy == null ? "" : remedy);
    }

    @Test
    void aliasesThatExplodeAreRefused() throws IOException {
        var text = new StringBuilder("apiVersion: v1\nkind: Pod\na0: &a0 [x, x]\n");
        for (var level = 1; level < 40; level++) {
            text.append("a%d: &a%d [*a%d, *a%d]%n".formatted(level, level, level - 1, level - 1));
        }

        assertThat(told(readText("a.yaml", text.toString())))
                .singleElement()
                .asString()
                .contains("its aliases expand to more than 1000000 values");
    }

    @Test
    void millionsOfLinesAreRefusedAndSoAreThousandsOfBrackets() throws IOException {
        assertThat(told(readText("a.yaml", "a: 1\n".repeat(2_000_001))))
                .containsExactly("a.yaml has more than 2000000 lines | Split it into several files.");
        assertThat(told(readText("b.yaml", "[".repeat(100_000))))
                .singleElement()
                .asString()
                .startsWith("b.yaml");
    }

    @Test
    void listsAreTheirItems() throws IOException {
        var input = readText(
                "a.yaml",
                "apiVersion: v1\nkind: List\nitems:\n- apiVersion: v1\n  kind: Service\n  metadata: {name: a}\n");

        assertThat(places(input)).containsExactly("Service/a a.yaml:4");
    }

    @Test
    void tabsInJsonAndDirectivesInYamlAreNoMistakes() throws IOException {
        var json = readText(
                "a.json",
                "{\n\t\"apiVersion\": \"v1\",\n\t\"kind\": \"Service\",\n\t\"metadata\": {\"name\": \"a\"}\n}\n");
        var yaml = readText("a.yaml", "%YAML 1.2\n---\n" + SERVICE);

        assertThat(places(json)).containsExactly("Service/a a.json:1");
        assertThat(places(yaml)).containsExactly("Service/api a.yaml:3");
        assertThat(told(json)).isEmpty();
        assertThat(told(yaml)).isEmpty();
    }

    @Test
    void aPageHasItsOwnLineNumbers() throws IOException {
        var input = readText("page.md", """
            # Title
            ```yaml
            replicas: 3
            ```
            - in a list:
              ```yml
              apiVersion: v1
              kind: Service
              metadata: {name: a}
              ---
              apiVersion: v1
              kind: Service
              metadata: {name: b}
              ```
            `# chaos:allow pending words in the text`
            ```sh
            kind: nothing
            ```
            """);

        assertThat(places(input)).containsExactly("Service/a page.md:7", "Service/b page.md:11");
        assertThat(input.allowances()).isEmpty();
        assertThat(input.skipped()).singleElement().asString().startsWith("page.md:3: not a Kubernetes object");
    }

    @Test
    void commandsOfAPageAreReadWithTheirOptionsAndTheCommentAboveThem() throws IOException {
        var input = readText("page.md", """
            ```yaml
            {apiVersion: v1, kind: Service, metadata: {name: a}}
            ```
            ```console
            # Test the loss
            # of a zone
            $ kubectl drain -n x node-1 \\
                --force && kubectl get pods | grep -v api
              sudo kubectl delete po/a-0 --grace-period 0 pod/a-1  # kubectl drain b
            helm uninstall kubectl
            ```
            """);

        assertThat(input.commands())
                .extracting(command -> command.place().place(), Command::arguments, Command::said)
                .containsExactly(
                        tuple("page.md:7", List.of("kubectl", "drain", "node-1"), "Test the loss of a zone"),
                        tuple("page.md:7", List.of("kubectl", "get", "pods"), "Test the loss of a zone"),
                        tuple("page.md:9", List.of("kubectl", "delete", "po/a-0", "pod/a-1"), ""));
        assertThat(input.commands().get(2).deletedPods()).containsExactly("a-0", "a-1");
    }

    @Test
    void aMissingFileIsToldWithTheNearestNames() throws IOException {
        for (var name : List.of("deploy.yaml", "deploy2.yaml", "deploy.yml", "other.txt")) {
            Files.writeString(folder.resolve(name), SERVICE);
        }

        assertThat(told(read("deplyo.yaml", "nowhere/a.yaml")))
                .containsExactly(
                        "no such file or directory: deplyo.yaml | Did you mean deploy.yaml or deploy.yml or"
                                + " deploy2.yaml?",
                        "no such directory: nowhere | Check the path.");
    }

    @Test
    void aFolderIsItsManifestsAndAChartInItIsToBeRendered() throws IOException {
        var chart = Files.createDirectories(folder.resolve("k8s/chart/templates"));
        Files.writeString(chart.resolveSibling("Chart.yaml"), "name: x\n");
        Files.writeString(chart.resolve("a.yaml"), "{{ x }}");
        Files.createDirectories(folder.resolve("k8s/.git"));
        Files.writeString(folder.resolve("k8s/.git/a.yaml"), "[");
        Files.writeString(folder.resolve("k8s/a.yml"), SERVICE);
        Files.writeString(folder.resolve("k8s/._a.yml"), "\0\5");
        Files.writeString(folder.resolve("k8s/readme.md"), "nothing");
        Files.writeString(folder.resolve("k8s/empty.yaml"), "");

        var input = read("k8s");

        assertThat(places(input)).containsExactly("Service/api k8s/a.yml:1");
        assertThat(told(input)).singleElement().asString().startsWith("k8s/chart must be rendered");
    }

    @Test
    void aFolderWithoutManifestsIsAProblem() throws IOException {
        Files.createDirectories(folder.resolve("docs"));

        assertThat(told(read("docs"))).singleElement().asString().startsWith("docs contains no .yaml");
    }

    @Test
    void whatStandsTwiceCountsOnce() throws IOException {
        Files.writeString(folder.resolve("a.yaml"), SERVICE);
        Files.writeString(folder.resolve("b.yaml"), SERVICE);

        var input = read(".");

        assertThat(places(input)).containsExactly("Service/api a.yaml:1");
        assertThat(input.skipped())
                .singleElement()
                .asString()
                .startsWith("b.yaml:1: Service/api is already defined at a.yaml:1");
    }

    @Test
    void aSecondDefinitionThatDiffersIsAProblem() throws IOException {
        Files.writeString(folder.resolve("dev.yaml"), SERVICE);
        Files.writeString(folder.resolve("prod.yaml"), SERVICE + "spec: {type: NodePort}\n");

        assertThat(told(read(".")))
                .singleElement()
                .asString()
                .startsWith("prod.yaml:1: Service/api")
                .contains("dev.yaml:1");
    }

    @Test
    void otherApiGroupsAndGeneratedNamesAreNoDuplicates() throws IOException {
        var job = "---\n{apiVersion: batch/v1, kind: Job, metadata: {generateName: a-}}\n";

        var input = readText("a.yaml", SERVICE + "---\n" + SERVICE.replace("v1", "serving.knative.dev/v1") + job + job);

        assertThat(input.objects()).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'{kind: Deployment, metadata: {name: a}, spec: {}}'",
                "'{apiVersion: apps/v1, Kind: Deployment, metadata: {name: a}, spec: {}}'",
                "'{apiVersion: v1, kind: List, items: [{metadata: {name: a}}]}'"
            })
    void anObjectWithoutKindOrVersionIsAProblem(String object) throws IOException {
        var input = readText("a.yaml", SERVICE + "---\n" + object);

        assertThat(told(input))
                .singleElement()
                .asString()
                .startsWith("a.yaml:6")
                .contains("apiVersion and kind");
    }

    @Test
    void linkedDirectoriesAreReadOnceAndOmittedOnesAreListed() throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("shared")).resolve("a.yaml"), SERVICE);
        Files.createDirectories(folder.resolve("k8s/vendor"));
        Files.createSymbolicLink(folder.resolve("k8s/shared"), folder.resolve("shared"));
        Files.createSymbolicLink(folder.resolve("k8s/loop"), folder.resolve("k8s"));

        var input = read("k8s");

        assertThat(told(input)).isEmpty();
        assertThat(places(input)).containsExactly("Service/api k8s/shared/a.yaml:1");
        assertThat(input.skipped()).singleElement().asString().startsWith("k8s/vendor:");
    }

    @Test
    void placeholdersInNumericFieldsAreListed() throws IOException {
        var input = readText("a.yaml", """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: ${REPLICAS}
              minReadySeconds: "{{ wait }}"
              strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 0}}
              template:
                metadata: {labels: {replicas: many}}
                spec:
                  containers:
                    - readinessProbe: {httpGet: {port: http}}
                      livenessProbe: {httpGet: {port: $PORT}}
            """);

        assertThat(input.skipped())
                .extracting(line -> line.substring(0, line.indexOf(" of ")))
                .containsExactly("a.yaml:5: replicas", "a.yaml:6: minReadySeconds", "a.yaml:13: port");
    }

    @Test
    void aVeryLongLineIsRead() throws IOException {
        var input = readText("a.yaml", SERVICE + "data: {k: " + "x".repeat(15_000_000) + "}\n");

        assertThat(input.objects().get(0).textAt("data", "k").map(String::length))
                .contains(15_000_000);
    }

    @Test
    void standardInputIsATextToo() {
        var input = InputReader.read(
                folder, List.of("-"), new ByteArrayInputStream(SERVICE.getBytes(StandardCharsets.UTF_8)));

        assertThat(places(input)).containsExactly("Service/api stdin:1");
    }

    @Test
    void commentsAndAnnotationsAllow() throws IOException {
        var input = readText("a.yaml", """
            # chaos:allow no-budget one is enough here
            apiVersion: v1
            kind: Service
            metadata:
              name: a
              annotations: {aeterna.chaos/allow-zone-loss: the other zone has none}
            spec:
              # chaos:allow pending
              x: 1
              y: 2  # chaos:allow dropped   for old clusters
            """);

        assertThat(input.allowances())
                .extracting(Allowance::rule, Allowance::reason, Allowance::covers)
                .containsExactlyInAnyOrder(
                        tuple("no-budget", "one is enough here", 1),
                        tuple("zone-loss", "the other zone has none", 1),
                        tuple("pending", "", 8),
                        tuple("dropped", "for old clusters", 9));
    }

    @Test
    void valuesOfAChartAreReadAsWhatItMakes() throws IOException {
        var input = readText("values.md", """
            ```yaml
            qdrant:
              replicaCount: 3
              affinity:
                podAntiAffinity: {}
              pdb: {minAvailable: 2}
            ```
            """);

        assertThat(places(input))
                .containsExactly("StatefulSet/qdrant values.md:3", "PodDisruptionBudget/qdrant values.md:6");
        assertThat(input.objects()
                        .get(0)
                        .at("spec", "template", "spec", "affinity", "podAntiAffinity")
                        .orElseThrow()
                        .place())
                .isEqualTo("values.md:5");
    }
}
