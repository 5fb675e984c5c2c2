package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.cause.CauseRules;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.cluster.state.TimedLine;
import aeterna.chaos.console.Console;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.Printed;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.format.SecretMask;
import aeterna.chaos.manifest.ManifestValues;
import aeterna.chaos.manifest.VersionPair;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.observe.LogChanges;
import aeterna.chaos.observe.MaskedEvidence;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.output.ReportFiles;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Random credentials stand under random names in two versions of a stack, and its pods print them. No output may have a part of one. */
class PlantedCredentialsTest {
    private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
    private static final String ALPHANUMERIC = LOWER + LOWER.toUpperCase(Locale.ROOT) + "0123456789";
    private static final List<String> ALPHABETS = List.of(
            ALPHANUMERIC,
            ALPHANUMERIC + "+/",
            ALPHANUMERIC + "-_",
            ALPHANUMERIC + "!#%&*+,-.:;=?@^~()",
            "0123456789abcdef");
    /** A name stands at {@code NAME}, and the credential at {@code %s}. */
    private static final List<String> VALUES = List.of(
            "%s",
            "amqp://app:%s@mq:5672",
            "https://hooks.example.invalid/services/T0/%s",
            "https://api.example.invalid/v1?NAME=%s&page=2",
            "https://%s@git.example.invalid/shop.git",
            "orders:%s@tcp(db:3306)/shop",
            "host=db NAME=%s sslmode=disable",
            "--NAME=%s",
            "-p%s",
            "{\"NAME\":\"%s\",\"pool\":5}",
            "\"admin\" \"unchanged\"\n\"app\" \"%s\"\n",
            "pool = 5\nNAME = %s\n",
            "<config>\n<NAME>%s</NAME>\n</config>\n",
            "set -e\ncurl -u app:%s http://web\n");
    /** So many characters of a credential are a leak. */
    private static final int PART = 8;

    @TempDir
    private Path folder;

    private final List<String> credentials = new ArrayList<>();
    private final List<String> printed = new ArrayList<>();

    private static String text(Random random, String alphabet, int length) {
        return random.ints(length, 0, alphabet.length())
                .mapToObj(index -> alphabet.substring(index, index + 1))
                .collect(Collectors.joining());
    }

    /** Both versions draw the same names and forms from {@code shapes}. */
    private String planted(Random shapes, Random secrets) {
        var form = VALUES.get(shapes.nextInt(VALUES.size())).replace("NAME", text(shapes, LOWER, 5));
        var alphabet =
                form.equals("%s") && shapes.nextBoolean() ? LOWER : ALPHABETS.get(shapes.nextInt(ALPHABETS.size()));
        var credential = text(secrets, alphabet, 14 + secrets.nextInt(shapes.nextBoolean() ? 10 : 90));
        credentials.add(credential);
        var value = form.replace("%s", credential);
        printed.addAll(List.of(credential, value.replace('\n', ' ')));
        return YamlText.of(value);
    }

    private String manifests(long seed, int version) {
        var shapes = new Random(seed);
        var secrets = new Random(seed * 1000 + version);
        return Pattern.compile("<name>|<value>")
                .matcher("""
                    {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {<name>: <value>, <name>: <value>}}
                    ---
                    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
                    ---
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: {name: web}
                    spec:
                      replicas: 2
                      selector: {matchLabels: {app: web}}
                      template:
                        metadata: {labels: {app: web}}
                        spec:
                          containers:
                            - name: web
                              image: shop:1
                              ports: [{containerPort: 80}]
                              command: [sh, -c, <value>]
                              args: [serve, <value>]
                              env: [{name: <name>, value: <value>}, {name: <name>, value: <value>}, {name: POOL, value: "%d"}]
                              livenessProbe: {exec: {command: [check, <value>]}}
                    """.formatted(version))
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group().equals("<name>")
                                ? text(shapes, LOWER, 7).toUpperCase(Locale.ROOT)
                                : planted(shapes, secrets)));
    }

    private void assertHasNone(String name, String output) {
        for (var credential : credentials) {
            for (var from = 0; from + PART <= credential.length(); from++) {
                var part = credential.substring(from, from + PART);
                var at = output.indexOf(part);
                assertThat(at)
                        .as(() -> name + " has a part of " + credential + ": "
                                + output.substring(Math.max(0, at - 60), Math.min(output.length(), at + 60)))
                        .isNegative();
            }
        }
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("chaos.seeds", 300));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theMaskHidesThemAlsoInAShortenedText(long seed) {
        var mask = ManifestValues.addTo(new SecretMask(), Yaml.parseAll("app.yaml", manifests(seed, 1)));

        for (var text : printed) {
            var line = "cannot use " + text + " now";
            for (var shown : List.of(line, Words.shortened(line, 40), StringUtils.abbreviateMiddle(line, "…", 50))) {
                assertHasNone("the text", mask.of(shown));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void noFileOfARunHasThem(long seed) throws IOException {
        var before = Yaml.parseAll("old.yaml", manifests(seed, 1));
        var after = Yaml.parseAll("new.yaml", manifests(seed, 2));
        var rig = new Rig(folder);
        var mask = ManifestValues.addTo(ManifestValues.addTo(rig.histories.mask(), before), after);
        var cluster = new FakeCluster();
        cluster.pod("web-1", "node-1", Map.of());
        rig.fault.doing(() -> {
            rig.service.fail(Duration.ofSeconds(40));
            cluster.timedLogs.put(
                    "web-1",
                    printed.stream()
                            .map(text -> new TimedLine(rig.time.wallTime().plusSeconds(1), "ERROR cannot use " + text))
                            .toList());
        });
        rig.evidence.add(new MaskedEvidence(
                into -> Files.write(Files.createDirectory(into.resolve("logs")).resolve("web-1.log"), printed), mask));
        rig.diagnoses.add(history -> new LogChanges(cluster, "aeterna", mask).since(history, List.of()));
        rig.diagnoses.add(history -> printed.stream()
                .<Entry>map(text -> new Diagnostic.EventSeen(
                        history.lastTimestamp(),
                        "Unhealthy",
                        "Pod/web-1",
                        HttpOnce.said(500, "x".repeat(140) + " " + text),
                        1))
                .toList());
        rig.diagnoses.add(history -> List.of(new CauseRules()
                .explain(
                        asUpgrade(history),
                        new VersionPair("shop", before, after, Set.of(), false),
                        new TopologyFile(Path.of("kind-config")).read("three-zones"))));

        var result = rig.runner().run(rig.experiment().inject((OneShotFault) rig.fault));
        var report = Report.read(new RunDirectory(folder));
        ReportFiles.write(report);

        assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(report.folder().markdown()).content().contains("POOL", "1 → 2");
        assertHasNone("the console", Printed.of(report.histories()));
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                assertHasNone(file.toString(), Files.readString(file));
            }
        }
    }

    private static History asUpgrade(History history) {
        return new History(Stream.concat(
                        history.entries().stream(),
                        Stream.of(new ReleaseEvent.UpgradeBegan(
                                history.injectedAt().orElseThrow())))
                .toList());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void noFormatOfTheAuditHasThem(long seed) throws IOException {
        var file = Files.writeString(folder.resolve("app.yaml"), manifests(seed, 1));
        for (var format : List.of("text", "json", "sarif", "html")) {
            var bytes = new ByteArrayOutputStream();
            var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
            var console = new Console(out, out, false, 1000);
            var context =
                    new CliContext(Path.of("").toAbsolutePath(), Map.of(), console, new FakeTime(), new FakePrograms());

            new Main(console, Main.commands(context)).run("audit", "--format", format, file.toString());

            assertThat(bytes.toString(StandardCharsets.UTF_8)).contains("no-budget");
            assertHasNone(format, bytes.toString(StandardCharsets.UTF_8));
        }
    }
}
