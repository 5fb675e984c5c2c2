package aeterna.chaos.simulation.http;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.ApiSource;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.http.HttpProtocol;
import aeterna.chaos.custom.connect.ClientSecrets;
import aeterna.chaos.fakes.FakeFault;
import aeterna.chaos.fakes.FakeTestbed;
import aeterna.chaos.fakes.FakeUpgrade;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Exercised;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent.OperationsCalled;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationSample;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client of an OpenAPI document, with the real parser, runner and judge, against a server on the loopback interface. */
class DocumentedApiTest {
    private static final String CLIENT = """
            stack: shop
            clients:
              api:
                http: "shop:80/health"
                every: 500ms
                deadline: 20s
                login: {to: /login, post: "", save: {token: $.token}}
                loginEvery: 2s
                headers: {Authorization: "Bearer ${token}"}
                openapi: %s
            promises: {recoveryTime: 10s, redundancyTime: 1m, noDataLoss: [%s]}
            """;

    @TempDir
    Path folder;

    private final DocumentedShop shop = new DocumentedShop();
    private final MockWebServer server = new MockWebServer();
    private Rig rig;
    private StackFile file;
    private CustomEndpoint endpoint;
    private Optional<ApiSource> release = Optional.empty();

    @BeforeEach
    void start() throws IOException {
        server.setDispatcher(shop);
        server.setServerSocketFactory(new PromptServerSockets());
        server.start(InetAddress.getLoopbackAddress(), 0);
        try (var text = getClass().getResourceAsStream("/openapi/shop.yaml")) {
            shop.document = new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
        Files.writeString(folder.resolve("shop.yaml"), shop.document);
        rig = new Rig(folder);
        client("shop.yaml", "api");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private StackFile stackFile(String openapi, String writers) {
        return StackFile.read(Yaml.parse("stack.yaml", CLIENT.formatted(openapi, writers)), folder);
    }

    private void client(String openapi, String writers) {
        file = stackFile(openapi, writers);
        var secrets = new ClientSecrets((namespace, name) -> Map.of(), "shop", spec());
        endpoint = new HttpProtocol(false).endpoint(secrets.endpoint("127.0.0.1:" + server.getPort()), rig.time);
    }

    private ClientSpec spec() {
        return file.clients().get(0);
    }

    private Experiment experiment() {
        return experiment(Duration.ofSeconds(10));
    }

    private Experiment experiment(Duration limit) {
        return Experiment.that("the shop serves")
                .steadyWhen(rig.check("ready"))
                .under(file.work(spec()).through(endpoint, spec().api(), release))
                .promise(Promises.servedAgainWithin(limit));
    }

    private History run(Experiment experiment) {
        return rig.runner(new FakeTestbed(rig.machines, Set.of(Capability.values())))
                .run(experiment)
                .history();
    }

    private History fault(Runnable damage) {
        return run(experiment().inject(new FakeFault().doing(damage::run)));
    }

    private History upgrade(Runnable deploy) {
        return run(experiment().inject(release(deploy).untilServed()));
    }

    private void releaseHas(String document) throws IOException {
        Files.writeString(folder.resolve("next.yaml"), document);
        release = stackFile("next.yaml", "api").clients().get(0).api();
    }

    private void atRollback(Runnable change) {
        rig.onStep = step -> {
            if (step.endsWith(Phase.HEAL.label())) {
                change.run();
            }
        };
    }

    private static void assertBrokenBy(History history, String said) {
        assertThat(history.judged().verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(operations(history).remarks()).map(Remark::text).anyMatch(text -> text.contains(said));
    }

    private static Finding operations(History history) {
        return history.all(Finding.class)
                .filter(finding -> finding.id().equals("operations"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(history.judged().toString()));
    }

    private static void assertHeld(History history) {
        assertThat(history.judged().verdict()).as(history.judged().because()).isEqualTo(Verdict.HELD);
    }

    private static Exercised exercised(History history) {
        return Exercised.of(history).get(0);
    }

    @Test
    void aHarmlessReleasePassesTwiceAndSaysWhatWasLeftOut() {
        var first = upgrade(() -> {});
        var second = fault(() -> {});

        for (var history : List.of(first, second)) {
            assertHeld(history);
            assertThat(Ledger.found(history)).isGreaterThan(50);
            assertThat(exercised(history).requests())
                    .containsExactlyInAnyOrder(
                            "GET /api/products",
                            "POST /api/products",
                            "GET /api/products/{id}",
                            "PUT /api/products/{id}",
                            "DELETE /api/products/{id}",
                            "POST /api/orders",
                            "GET /api/orders/{id}",
                            "GET /api/report",
                            "POST /api/invitations");
            assertThat(exercised(history).leftOut())
                    .containsOnlyKeys(
                            "DELETE /api/orders",
                            "POST /api/profile",
                            "GET /api/weather",
                            "POST /api/logout",
                            "POST /api/leave",
                            "POST /api/season");
        }
        assertThat(shop.calls)
                .doesNotContainKeys("DELETE /orders", "POST /logout")
                .containsEntry("POST /leave", 1)
                .containsEntry("POST /season", 1);
    }

    @Test
    void anOperationThatFailsOnlyWithItsOptionalFieldsIsBrokenByName() {
        var history = upgrade(() -> shop.defects.put(
                "GET /report",
                request -> Optional.of(DocumentedShop.answer(500, "no column"))
                        .filter(any -> request.getUrl().querySize() > 0)));

        assertThat(operations(history).because()).contains("GET /api/report");
        assertBrokenBy(history, "no column");
    }

    @Test
    void aRefusalThatEndsWithTheRollbackIsBroken() {
        var history = upgrade(() -> shop.fail("POST /invitations", 422, "the field 'role' is required"));

        assertBrokenBy(history, "POST /api/invitations, with the release");
    }

    @Test
    void aBrokenCreationIsNamedAlthoughTheUpgradeIsAbandoned() {
        var history = upgrade(() -> shop.fail("POST /products", 500, ""));

        assertThat(history.healedAt()).isEmpty();
        assertThat(operations(history).because()).contains("POST /api/products").doesNotContain("DELETE", "PUT");
    }

    @ParameterizedTest
    @CsvSource({"true, noDataLoss", "false, operations"})
    void aReleaseThatIsCertainlyBrokenIsNotRolledBack(boolean losesData, String broken) {
        var history = run(experiment()
                .promise(Promises.redundantAgainWithin(Duration.ofMinutes(1)))
                .inject(release(
                                losesData
                                        ? () -> shop.orders.keySet().removeIf(id -> id % 20 == 0)
                                        : () -> shop.fail("GET /report", 500, ""))
                        .untilServed()));

        assertThat(history.healedAt()).isEmpty();
        assertThat(history.all(Finding.class).filter(finding -> finding.verdict() == Verdict.BROKEN))
                .map(Finding::id)
                .containsExactly(broken);
        assertThat(history.all(OperationsCalled.class)).hasSize(2);
        assertThat(Ledger.found(history) > 0).isEqualTo(losesData);
    }

    /** The observation takes 50 s. */
    @ParameterizedTest
    @CsvSource({"GET /report, 10, 16", "data, 15, 21", "DELETE /products/*, 14, 20"})
    void aReleaseFailsBeforeItsObservationEndsIfSamplesShowItsDefect(String defect, long least, long most) {
        var history = upgrade(
                defect.equals("data")
                        ? () -> shop.orders.keySet().removeIf(id -> id % 2 == 0)
                        : () -> shop.fail(defect, 500, ""));

        var took =
                history.began(Phase.HEAL).orElseThrow() - history.injectedAt().orElseThrow();
        assertThat(history.judged().verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(history.all(Finding.class)).noneMatch(finding -> finding.verdict() == Verdict.VOID);
        assertThat(Duration.ofNanos(took).toSeconds()).isBetween(least, most);
    }

    @ParameterizedTest
    @CsvSource({
        "10, 0, 7, HELD",
        "10, 15, 21, HELD",
        "30, 0, 26, HELD",
        "30, 12, 38, HELD",
        "10, 15, 24, VOID",
        "30, 12, 40, VOID",
        "10, 0, 600, BROKEN",
        "10, 20, 600, BROKEN",
        "10, 15, 45, BROKEN",
        "10, 21, 37, BROKEN",
        "10, 16, 28, BROKEN",
        "10, 1, 14, BROKEN",
        "30, 7, 45, BROKEN"
    })
    void anEarlyExaminationAllowsThePromisedTimeAndHidesNoLaterFailure(int limit, int from, int to, Verdict verdict) {
        var history = upgradeWithOutage(limit, Duration.ofSeconds(from), Duration.ofSeconds(to));

        assertThat(history.judged().verdict()).as(history.judged().because()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"10, 16100", "10, 16600", "10, 49100", "30, 7300", "30, 48700"})
    void anOutageThatBarelyExceedsTheLimitDoesNotPass(int limit, long fromMillis) {
        var from = Duration.ofMillis(fromMillis);

        var history = upgradeWithOutage(limit, from, from.plusSeconds(limit).plusMillis(100));

        assertThat(history.judged().verdict()).isNotEqualTo(Verdict.HELD);
        assertThat(operations(history).missed()).isTrue();
        assertThat(history.judged().because()).contains("GET /api/report");
    }

    /** The read fails for 6 s of every 10. The observation would end after 50 s. */
    @ParameterizedTest
    @CsvSource({"10, 5, 4, VOID", "30, 42, 4, VOID", "30, 5, 100, VOID", "30, 5, 2, HELD"})
    void aReadThatFailsAgainHasNotRecovered(int limit, int from, int outages, Verdict verdict) {
        var history = upgrade(limit, () -> {
            for (var i = 0; i < outages; i++) {
                var begins = Duration.ofSeconds(from + 10L * i);
                scheduleOutage(begins, begins.plusSeconds(6));
            }
        });

        assertThat(history.judged().verdict()).as(history.judged().because()).isEqualTo(verdict);
        assertThat(history.judged().because().contains("GET /api/report")).isEqualTo(verdict == Verdict.VOID);
    }

    /** Each outage is shorter than the time between two samples. */
    @ParameterizedTest
    @CsvSource({"10, 100, VOID", "30, 100, VOID", "10, 2, HELD"})
    void briefFailuresThatKeepComingAreAnOutage(int limit, int outages, Verdict verdict) {
        var history = upgrade(limit, () -> {
            for (var i = 0; i < outages; i++) {
                var begins = Duration.ofSeconds(5 + 3L * i);
                scheduleOutage(begins, begins.plusMillis(950));
            }
        });

        assertThat(history.judged().verdict()).as(history.judged().because()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({
        "10, 12, 42, true",
        "10, 16, 27, true",
        "10, 49, 60, true",
        "30, 7, 38, true",
        "30, 40, 71, true",
        "10, 14, 18, false",
        "30, 12, 26, false"
    })
    void aWriteOutsideTheLoadMayFailOnlyForTheLimit(int limit, int from, int to, boolean missed) {
        var history = upgrade(
                limit, () -> scheduleOutage("POST /invitations", Duration.ofSeconds(from), Duration.ofSeconds(to)));

        assertThat(history.judged().verdict() != Verdict.HELD)
                .as(history.judged().because())
                .isEqualTo(missed);
        assertThat(history.judged().because().contains("POST /api/invitations")).isEqualTo(missed);
    }

    @Test
    void aShorterOutageOfAReadDoesNotHideThatOfAWrite() {
        var history = upgrade(30, () -> {
            scheduleOutage("POST /invitations", Duration.ofSeconds(6), Duration.ofSeconds(37));
            scheduleOutage(Duration.ofSeconds(16), Duration.ofSeconds(38));
        });

        assertThat(operations(history).missed()).isTrue();
    }

    @Test
    void aStrayErrorOfAWriteIsNoOutage() {
        var calls = new AtomicInteger();

        assertHeld(upgrade(() -> shop.defects.put(
                "POST /invitations",
                _ -> Optional.of(DocumentedShop.answer(500, "")).filter(_ -> calls.incrementAndGet() == 2))));
    }

    @Test
    void aRateLimitThatTheSamplesUseUpHidesNoFailure() {
        var calls = new AtomicInteger();

        var history = upgrade(() -> shop.defects.put(
                "POST /invitations",
                _ -> Optional.of(DocumentedShop.answer(calls.incrementAndGet() > 4 ? 429 : 500, "no mail server"))));

        assertThat(history.judged().verdict()).isEqualTo(Verdict.VOID);
        assertThat(history.judged().because()).contains("POST /api/invitations", "no mail server");
    }

    @Test
    void aReleaseThatIsExaminedTwiceLeavesItsRecordsToTheReference() throws IOException {
        releaseHas(shop.document);

        var history = upgradeWithOutage(30, Duration.ofSeconds(12), Duration.ofSeconds(38));

        assertThat(history.all(OperationsCalled.class)).hasSize(4);
        assertHeld(history);
    }

    @Test
    void anOutageThatMayHaveBeenTooLongIsNotRedrawn() {
        rig.repetition = Repetition.of(1, true);

        upgradeWithOutage(10, Duration.ofSeconds(15), Duration.ofSeconds(24));

        assertThat(rig.attempted).map(attempt -> attempt.judged().verdict()).containsExactly(Verdict.VOID);
    }

    @ParameterizedTest
    @CsvSource({"0, HELD", "12, VOID"})
    void aSingleFailureIsAnOutageIfItBlocked(int seconds, Verdict verdict) {
        var reads = new AtomicInteger();
        Workload failsOnce = (time, _) -> new Workload.Running() {
            @Override
            public Optional<OperationResult> failingOperation(OperationSample sample) throws InterruptedException {
                if (sample != OperationSample.READS || reads.incrementAndGet() != 15) {
                    return Optional.empty();
                }
                time.pause(Duration.ofSeconds(seconds));
                return Optional.of(
                        new OperationResult("GET /slow", "", OperationResult.CallOutcome.FAILED, "no answer"));
            }

            @Override
            public List<Entry.ReadBack> readBack() {
                return List.of();
            }

            @Override
            public void stop() {}

            @Override
            public boolean idle() {
                return true;
            }

            @Override
            public void close() {}
        };

        var history =
                run(experiment().alsoUnder(failsOnce).inject(release(() -> {}).untilServed()));

        assertThat(reads).hasValueGreaterThan(15);
        assertThat(history.judged().verdict()).as(history.judged().because()).isEqualTo(verdict);
    }

    private History upgradeWithOutage(int limit, Duration from, Duration to) {
        return upgrade(limit, () -> scheduleOutage(from, to));
    }

    /** Without a data check, which would take most of the time. */
    private History upgrade(int limit, Runnable deploy) {
        client("shop.yaml", "");
        return run(experiment(Duration.ofSeconds(limit)).inject(release(deploy).untilServed()));
    }

    private void scheduleOutage(Duration from, Duration to) {
        scheduleOutage("GET /report", from, to);
    }

    private void scheduleOutage(String route, Duration from, Duration to) {
        var now = rig.time.nanos();
        rig.time.at(now + from.toNanos(), () -> shop.fail(route, 503, ""));
        rig.time.at(now + to.toNanos(), () -> shop.defects.remove(route));
    }

    @Test
    void anOperationThatKeepsFailingAfterAFaultIsBroken() {
        var history = fault(() -> shop.fail("DELETE /products/*", 503, ""));

        assertThat(operations(history).verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(operations(history).because()).contains("DELETE /api/products/{id}");
    }

    @Test
    void aLostFieldIsBrokenWhileTheDocumentPromisesIt() {
        client("shop.yaml", "");
        var history = upgrade(() -> shop.hiddenFields.addAll(List.of("rating", "revenue")));

        assertThat(operations(history).verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(operations(history).because()).contains("GET /api/report", "POST /api/products");
    }

    @ParameterizedTest
    @CsvSource({"toy, of a record created with kind=toy", "'', of a record created with only its required fields"})
    void aReleaseThatCannotReadOneShapeOfRecordIsBroken(String kind, String said) {
        var history = upgrade(() ->
                shop.unreadable = product -> product.path("kind").asString("").equals(kind));

        assertThat(operations(history).verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(operations(history).remarks())
                .map(Remark::text)
                .singleElement()
                .asString()
                .contains("GET /api/products/{id} " + said);
    }

    @ParameterizedTest
    @CsvSource({"game, BROKEN", "none, HELD"})
    void theReferenceMustReadWhatOnlyTheReleaseCanCreate(String unreadable, Verdict verdict) throws IOException {
        releaseHas(shop.document.replace("[book, toy]", "[book, game]"));
        atRollback(() ->
                shop.unreadable = product -> product.path("kind").asString("").equals(unreadable));

        var history = upgrade(() -> {});

        assertThat(history.judged().verdict()).as(history.judged().because()).isEqualTo(verdict);
        assertThat(exercised(history).dropped()).containsExactly("'kind=toy' of POST /api/products");
    }

    @Test
    void theReferenceMustReadWhatPassesOnlyTheReleasesLimits() throws IOException {
        releaseHas(shop.document.replace("maxLength: 12", "maxLength: 30"));
        atRollback(
                () -> shop.unreadable = product -> product.get("sku").asString().length() > 12);

        assertBrokenBy(upgrade(() -> {}), "that the release created with 13 characters in sku, after the rollback");
    }

    @Test
    void theReleaseMustReadWhatPassedOnlyTheReferencesLimits() throws IOException {
        releaseHas(shop.document.replace("maxLength: 12", "maxLength: 10"));

        assertBrokenBy(
                upgrade(() -> shop.unreadable =
                        product -> product.get("sku").asString().length() > 10),
                "created with 12 characters in sku, with the release");
    }

    @Test
    void aLimitThatStaysIsNotApproached() throws IOException {
        releaseHas(shop.document);

        assertHeld(upgrade(() -> {}));
        assertThat(shop.products.values())
                .allMatch(product -> product.get("sku").asString().length() < 12);
    }

    @ParameterizedTest
    @CsvSource({"'[book, toy]', '', BROKEN", "'[book, game]', '', HELD", "'[book, toy]', kind, HELD"})
    void aRecordKeepsTheValuesThatWereSent(String kinds, String ignored, Verdict verdict) throws IOException {
        client("shop.yaml\n    ignore: [" + ignored + "]", "api");
        releaseHas(shop.document.replace("[book, toy]", kinds));

        var history = upgrade(() -> shop.presentation = product -> {
            if (product.path("kind").asString("").equals("toy")) {
                product.put("kind", "game");
            }
        });

        assertThat(history.judged().verdict()).as(history.judged().because()).isEqualTo(verdict);
        if (verdict == Verdict.BROKEN) {
            assertBrokenBy(history, "'kind' was \"toy\", and is now \"game\"");
        }
    }

    @Test
    void theReferenceMustDeleteWhatTheReleaseCreated() throws IOException {
        releaseHas(shop.document);

        var history = upgrade(() -> {
            var first = shop.lastId;
            atRollback(() -> {
                var last = shop.lastId;
                shop.referenced = product ->
                        product.get("id").asInt() > first && product.get("id").asInt() <= last;
            });
        });

        assertBrokenBy(history, "DELETE /api/products/{id} of a record that the release created, after the rollback");
    }

    @Test
    void recordsThatCanOnlyBeDeletedWhileTheyAreNewFailNothing() throws IOException {
        releaseHas(shop.document);
        shop.referenced = product -> product.get("id").asInt() < shop.lastId - 5;

        assertHeld(upgrade(() -> {}));
    }

    @ParameterizedTest
    @CsvSource({"Rating, BROKEN", "stars, HELD"})
    void aFieldThatOnlyChangesItsSpellingIsStillPromised(String name, Verdict verdict) throws IOException {
        releaseHas(shop.document.replace("rating:", name + ":"));

        var history = upgrade(() -> shop.hiddenFields.add("rating"));

        assertThat(history.judged().verdict()).as(history.judged().because()).isEqualTo(verdict);
        assertThat(history.all(Finding.class).filter(Finding::lostData)).isEmpty();
        assertThat(exercised(history).dropped()).contains("'rating' of GET /api/products/{id}");
    }

    @Test
    void aListThatGetsAnEnvelopeIsStillPromised() throws IOException {
        var list = "{type: array, items: {$ref: \"#/components/schemas/Product\"}}";
        releaseHas(shop.document.replace(list, "{properties: {results: " + list + "}}"));

        assertBrokenBy(
                upgrade(() -> shop.fail("GET /products", 200, "{\"results\": []}")),
                "'[].id' has become 'results[].id'");
    }

    @Test
    void aCreationThatNeverWorksIsNamedBeforeThoseThatNeedItsRecord() throws IOException {
        var orders = shop.document.replaceAll("(?s).*(  /orders:.*?)  /orders/.*", "$1");
        Files.writeString(
                folder.resolve("shop.yaml"),
                shop.document.replace(orders, "").replace("paths:\n", "paths:\n" + orders));
        client("shop.yaml", "api");
        shop.fail("POST /products", 500, "no time zone");

        assertThat(fault(() -> {}).judged().because()).contains("POST /api/products", "no time zone");
    }

    @Test
    void recordsThatTheClientNamesAreFoundByThatName() throws IOException {
        var named = """
                  /shelves:
                    post:
                      requestBody:
                        content: {application/json: {schema: {required: [aisle_name], properties: {aisle_name: {type: string}}}}}
                      responses: {"204": {description: needs an aisle}}
                  /aisles:
                    post:
                      requestBody: {content: {application/json: {schema: {required: [name], properties: {name: {type: string}}}}}}
                      responses: {"204": {description: has no id}}
                  /aisles/{aisle}: {get: {responses: {"200": {description: one}}}}
                  /aisles/by-name/{name}: {get: {responses: {"200": {description: one}}}}
                """;
        Files.writeString(folder.resolve("shop.yaml"), shop.document.replace("paths:\n", "paths:\n" + named));
        client("shop.yaml", "api");

        var sound = fault(() -> {});

        assertHeld(sound);
        assertThat(exercised(sound).requests())
                .contains("POST /api/shelves", "GET /api/aisles/{aisle}", "GET /api/aisles/by-name/{name}");
        assertThat(fault(shop.aisles::clear).all(Finding.class).filter(Finding::lostData))
                .isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, BROKEN", "false, HELD"})
    void aChangeMustKeepTheTextsThatItKeptBefore(boolean keptBefore, Verdict verdict) {
        shop.keepsOmittedName = keptBefore;

        var history = upgrade(() -> shop.keepsOmittedName = false);

        assertThat(history.judged().verdict()).as(history.judged().because()).isEqualTo(verdict);
        assertThat(history.all(Finding.class)
                        .flatMap(finding -> finding.remarks().stream())
                        .map(Remark::text))
                .filteredOn(text -> text.startsWith("PUT /api/products/{id}") && text.contains("overwrites 'name'"))
                .hasSize(keptBefore ? 1 : 0);
    }

    private String withoutRatingAndInvitations() {
        return shop.document.replaceAll("(?m)^ *(rating|/invitations):.*\n", "");
    }

    private void assertDropsFailNothing(String document) {
        var history = upgrade(() -> {
            shop.document = document;
            shop.hiddenFields.add("rating");
            shop.fail("POST /invitations", 404, "");
        });

        assertHeld(history);
        assertThat(exercised(history).dropped())
                .contains(
                        "POST /api/invitations",
                        "'rating' of GET /api/products/{id}",
                        "'[].rating' of GET /api/products");
        assertThat(exercised(history).leftOut()).containsKey("POST /api/invitations");
    }

    @Test
    void whatTheReleasesFileDropsFailsNothing() throws IOException {
        releaseHas(withoutRatingAndInvitations());
        assertDropsFailNothing(shop.document);
    }

    @Test
    void whatAServedDocumentDropsFailsNothing() {
        client("{get: /document}", "api");
        release = spec().api();
        assertDropsFailNothing(withoutRatingAndInvitations());
    }

    @Test
    void lostRecordsAreFound() {
        var history = fault(shop.orders::clear);

        assertThat(history.all(Finding.class).filter(Finding::lostData)).isNotEmpty();
        assertThat(history.all(Finding.class).map(Finding::id)).doesNotContain("operations");
    }

    @Test
    void rateLimitsStrayErrorsAndOptionalFieldsFailNothing() {
        var history = fault(() -> {
            shop.fail("POST /invitations", 429, "");
            shop.fail("PUT /products/*", 403, "quota exceeded");
            shop.hiddenFields.add("running");
            var calls = shop.calls.get("DELETE /products/*");
            shop.defects.put(
                    "DELETE /products/*",
                    any -> Optional.of(DocumentedShop.answer(500, ""))
                            .filter(stray -> shop.calls.get("DELETE /products/*") < calls + 4));
        });

        assertHeld(history);
        assertThat(exercised(history).leftOut()).containsKeys("POST /api/invitations", "PUT /api/products/{id}");
    }

    @Test
    void aRefusalThatTheClientMayHaveCausedIsVoid() {
        var history = fault(() -> shop.fail("POST /invitations", 409, "already invited"));

        assertThat(history.judged().verdict()).isEqualTo(Verdict.VOID);
        assertThat(history.judged().reason()).isEqualTo(Reason.CLIENT_FAILED);
    }

    @Test
    void aQuotaThatTheWritesUseUpIsVoid() {
        var history = fault(() -> shop.fail("POST /orders", 403, "quota exceeded"));

        assertThat(history.judged().verdict()).isEqualTo(Verdict.VOID);
        assertThat(history.judged().reason()).isEqualTo(Reason.CLIENT_FAILED);
    }

    @Test
    void withoutConsentItOnlyReads() {
        client("{file: shop.yaml, writes: false, skip: /api/weather}", "");

        assertHeld(fault(() -> {}));
        assertThat(shop.calls.keySet()).containsOnly("POST /login", "GET /health", "GET /products", "GET /report");
    }

    @Test
    void anOperationThatLocksTheUserOutIsNotChargedToTheFault() {
        client("shop.yaml", "");
        shop.defects.put("POST /invitations", any -> {
            shop.fail("POST /login", 401, "unknown user");
            return Optional.empty();
        });

        assertThat(fault(() -> {}).injectedAt()).isEmpty();
    }

    @Test
    void aDataCheckWithoutRecordsProvesNothing() {
        shop.fail("POST /products", 403, "not for this user");
        var history = fault(() -> {});

        assertThat(history.judged().verdict()).isEqualTo(Verdict.VOID);
        assertThat(history.judged().because()).contains("POST /api/products", "not for this user");
        assertThat(history.injectedAt()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, REFUSED, 1", "false, UNSTEADY, 2"})
    void aClientWithoutRecordsIsRetriedOnlyIfTheStackBecameUnhealthy(boolean healthy, Reason reason, int attempts) {
        rig.repetition = Repetition.of(1, true);
        shop.defects.put("POST /products", _ -> {
            rig.steady = new SteadyCheck.Look(healthy, "scripted");
            return Optional.of(DocumentedShop.answer(403, "not for this user"));
        });
        var history = fault(() -> {});

        assertThat(rig.attempted).hasSize(attempts);
        assertThat(history.judged().reason()).isEqualTo(reason);
        assertThat(ExperimentResult.of(history).rows().stream()
                        .anyMatch(row -> row.label().equals("Next")))
                .isEqualTo(!healthy);
        assertThat(rig.attempted.get(0).judged().because()).contains("remove it from noDataLoss");
    }

    /** The server writes a response in two parts, and the second would wait 40 ms on a reused connection. */
    private static final class PromptServerSockets extends ServerSocketFactory {
        @Override
        public ServerSocket createServerSocket() throws IOException {
            return new ServerSocket() {
                @Override
                public Socket accept() throws IOException {
                    var socket = super.accept();
                    socket.setTcpNoDelay(true);
                    return socket;
                }
            };
        }

        @Override
        public ServerSocket createServerSocket(int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ServerSocket createServerSocket(int port, int backlog) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ServerSocket createServerSocket(int port, int backlog, InetAddress address) {
            throw new UnsupportedOperationException();
        }
    }

    /** Its rollback removes every defect. */
    private FakeUpgrade release(Runnable deploy) {
        var earlierDocument = shop.document;
        return new FakeUpgrade(deploy, () -> {
            shop.defects.clear();
            shop.hiddenFields.clear();
            shop.document = earlierDocument;
        });
    }
}
