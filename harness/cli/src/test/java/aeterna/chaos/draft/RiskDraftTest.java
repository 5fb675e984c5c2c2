package aeterna.chaos.draft;

import static aeterna.chaos.draft.ExperimentsDraftTest.pods;
import static aeterna.chaos.draft.ExperimentsDraftTest.served;
import static aeterna.chaos.draft.StackDraftTest.draft;
import static aeterna.chaos.draft.StackDraftTest.service;
import static aeterna.chaos.draft.StackDraftTest.text;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.plan.CustomFaults;
import aeterna.chaos.model.Promise;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.stackfile.ExperimentSpec;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which experiments a draft has, and how strict they are. */
class RiskDraftTest {
    private static final String WEB = served("Deployment", "web", 3, "");
    private static final String MAIL = served("Deployment", "mail", 1, "");
    private static final String PROBED = "readinessProbe: {httpGet: {path: /ready, port: 80}}";
    private static final String SINGLES = IntStream.range(0, 6)
            .mapToObj(number -> served("Deployment", "single" + number, 1, ""))
            .collect(Collectors.joining("\n---\n"));
    private static final String CACHE = pods("StatefulSet", "cache", 3, "image: redis") + "---\n"
            + service("cache", "app: cache, role: master", "port: 6379");

    private static List<String> names(StackFile file) {
        return file.experiments().stream().map(ExperimentSpec::name).toList();
    }

    private static String limits(StackFile file, String experiment) {
        var spec = file.experiment(experiment).orElseThrow();
        return spec.times().recoveryTime().toSeconds() + " "
                + spec.objectives().promises().stream()
                        .map(Promise::id)
                        .filter("errorRate"::equals)
                        .toList();
    }

    @Test
    void plannedEventsOfReplicatedPodsLoseAlmostNoRequest() throws IOException {
        var file = draft(WEB);

        assertThat(names(file)).startsWith("pod-kill-web", "rollout-web", "drain-web");
        assertThat(limits(file, "rollout-web")).isEqualTo("5 [errorRate]");
        assertThat(limits(file, "drain-web")).isEqualTo("5 [errorRate]");
        assertThat(limits(file, "node-failure-web")).isEqualTo("30 []");
        assertThat(file.plannedEvents().orElseThrow().faults())
                .map(Yaml::text)
                .contains("roll-out[web]", "kill-pod-gracefully[web]", "evict-node", "drain-node");
    }

    @Test
    void aSinglePodLoosensOnlyTheEventsThatMayHitIt() throws IOException {
        var file = draft(WEB, MAIL);

        assertThat(file.promises().recoveryTime()).hasSeconds(65);
        assertThat(limits(file, "rollout-web")).isEqualTo("5 [errorRate]");
        assertThat(limits(file, "drain-web")).isEqualTo("30 []");
        assertThat(file.plannedEvents().orElseThrow().faults())
                .map(Yaml::text)
                .containsExactly("roll-out[web]", "kill-pod-gracefully[web]");
    }

    @Test
    void theUpgradeOfASinglePodDoesNotGetTheLimitOfItsNodeFailure() throws IOException {
        var file = draft(served("Deployment", "front", 1, ""), MAIL, SINGLES);

        assertThat(file.promises().recoveryTime().toSeconds()).isGreaterThan(30);
        assertThat(List.of("front", "mail", "single5"))
                .allSatisfy(workload -> assertThat(
                                file.upgradeReplacing(List.of(workload)).times().recoveryTime())
                        .hasSeconds(30));
    }

    @Test
    void aStoreWithoutAClientLoosensTheDrainToo() throws IOException {
        assertThat(limits(draft(WEB, pods("StatefulSet", "db", 1, "image: postgres")), "drain-web"))
                .isEqualTo("30 []");
    }

    @Test
    void aPodThatCannotMoveTurnsTheDrainIntoAnEviction() throws IOException {
        assertThat(names(draft(WEB, served("StatefulSet", "files", 1, ""))))
                .contains("eviction-web")
                .doesNotContain("drain-web", "zone-failure-web");
    }

    @Test
    void aWorkloadThatKeepsItsOldPodsGetsAGracefulKill() throws IOException {
        var web =
                served("StatefulSet", "web", 3, "").replace("{replicas", "{updateStrategy: {type: OnDelete}, replicas");

        assertThat(names(draft(web))).startsWith("pod-kill-web", "pod-stop-web");
        assertThat(limits(draft(web), "pod-stop-web")).isEqualTo("5 [errorRate]");
    }

    @Test
    void aFailoverComesBeforeTheFaultsOfSinglePods() throws IOException {
        assertThat(names(draft(SINGLES, CACHE, WEB)))
                .startsWith("pod-kill-web", "rollout-web", "drain-web", "pod-kill-cache");
    }

    @Test
    void whatDoesNotFitHasACommandThatTheStackAccepts() throws IOException {
        var manifests = String.join("\n---\n", SINGLES, CACHE, WEB);
        var offered = new CustomFaults(draft(manifests), CustomManifests.parse("shop", manifests), false)
                .planned(StackDraftTest.TUNED.topology())
                .orElseThrow();
        var named = text(manifests)
                .lines()
                .filter(line -> line.startsWith("# Not tested: ") && line.contains("./chaos run --stack stack.yaml '"))
                .flatMap(line -> Pattern.compile("'(.*?)'").matcher(line).results())
                .map(found -> found.group(1))
                .toList();

        assertThat(named)
                .contains("power-off-zone[web]", "freeze-leaders-node[cache]", "kill-pod-abruptly[single5]")
                .isSubsetOf(offered.stream().map(AimedFault::name).toList());
    }

    @Test
    void anExperimentWithoutADefaultFaultIsGivenAsAnEntry() {
        var text = text(WEB, SINGLES.replace("Deployment", "StatefulSet").replace("[{}]", "[{image: etcd}]"), CACHE);
        var entry = text.replaceFirst("(?s).*Add to experiments: (.*?)\n.*", "$1");

        assertThat(StackFile.read(Yaml.parse("stack.yaml", text + "  " + entry), Path.of("."))
                        .experiment("in-flight-cache"))
                .isPresent();
    }

    @Test
    void everyRuleWithAnExperimentReportsErrors() {
        assertThat(AuditRules.all().stream()
                        .filter(rule -> rule.about().severity() == Severity.ERROR)
                        .map(rule -> rule.about().id()))
                .containsAll(DraftAuditErrors.rules());
    }

    @ParameterizedTest
    @CsvSource({
        "budget-blocks, '', drain-app",
        "budget-rounds-up, '', drain-app",
        "budgets-overlap, '', drain-app",
        "no-room, '', rollout-app",
        "volume-shared, 8080, node-failure-app"
    })
    void anErrorOfTheAuditGetsItsExperiment(String rule, String port, String experiment) throws IOException {
        var bad = Files.readString(Path.of("harness/audit/src/test/resources/audit", rule, "bad.yaml"));
        var client = port.isEmpty() ? MAIL : service("app", "app: app", "port: " + port);

        assertThat(text(WEB, SINGLES, bad, client)).contains("--explain " + rule + "\n  " + experiment + ":");
        assertThat(names(draft(WEB, SINGLES, bad, client))).contains(experiment);
    }

    @Test
    void onlyAClientThatChecksDataShowsItsLoss() {
        var postgres =
                pods("StatefulSet", "db", 1, "image: postgres") + "---\n" + service("db", "app: db", "port: 5432");
        var login =
                "image: postgres, env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]";

        assertThat(text(postgres.replace("image: postgres", login))).contains("--explain data-in-pod\n  pod-kill-db:");
        assertThat(text(postgres)).doesNotContain("data-in-pod");
    }

    @Test
    void aCommitThatWaitsForAllStandbysGetsTheFailureOfOne() throws IOException {
        var cluster = Files.readString(Path.of("harness/audit/src/test/resources/audit/writes-stop/bad.yaml"));

        assertThat(text(cluster))
                .contains("--explain writes-stop\n  standby-failure-db:", "{fail-pod: {follower: db}}");
        assertThat(names(draft(cluster))).contains("standby-failure-db");
    }

    @Test
    void anApplicationWithDependenciesAlsoGetsAClientForItsHomePage() throws IOException {
        var web = served("Deployment", "web", 3, PROBED);

        assertThat(StackDraftTest.clients(draft(web, MAIL)))
                .containsExactly("http web:80/ready", "http mail:80/", "http web:80/");
        assertThat(text(web, MAIL)).containsPattern("home-web:\\s+http: .*\\s+expect: usual");
        assertThat(text(web) + text(WEB, MAIL)).doesNotContain("home-web");
    }

    @Test
    void onlyAGuessedPathMayHaveAnyStatus() {
        assertThat(text(WEB)).contains("expect: usual");
        assertThat(text(served("Deployment", "web", 3, PROBED))).doesNotContain("expect");
    }
}
