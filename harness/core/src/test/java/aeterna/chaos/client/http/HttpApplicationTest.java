package aeterna.chaos.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.custom.connect.PodClients;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent.Notice;
import aeterna.chaos.model.Op;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.SimulatedTime;
import aeterna.chaos.workload.LedgerKeys;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.Headers;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An HTTP client against an application with a login and its own ids. */
class HttpApplicationTest {
    private static final Duration WITHIN = Duration.ofSeconds(30);
    private static final String LOGIN =
            "secret: app, login: {to: /login, form: {u: '${username}', p: '${password}'}, save: {token: $.token}}, "
                    + "headers: {Authorization: 'Bearer ${token}'}, ";
    private static final String WRITE = "write: {post: '{\"title\": \"${id}\", \"city\": \"Oslo\"}'";
    private static final String BY_ID = WRITE + ", save: {item: $.id}}, read: '/items/${item}'";
    private static final String ERRORS = "{\"errors\": [\"down\"]}";

    private final MockWebServer web = new MockWebServer();
    private final SimulatedTime time = new SimulatedTime();
    private final LedgerKeys keys = LedgerKeys.of("user", Instant.EPOCH);
    private final List<String> rows = new CopyOnWriteArrayList<>();
    private final Set<String> tokens = ConcurrentHashMap.newKeySet();
    private final AtomicInteger logins = new AtomicInteger();
    private final Map<Notice, String> notices = new ConcurrentHashMap<>();
    private volatile Function<RecordedRequest, MockResponse> application = this::items;
    private volatile UnaryOperator<List<String>> page = all -> all;
    private final Set<String> masked = ConcurrentHashMap.newKeySet();
    private volatile int lifetime;
    private CustomEndpoint endpoint;
    private ClientSession session;
    private int written;

    @AfterEach
    void stop() {
        if (session != null) {
            session.close();
        }
        web.close();
    }

    private static MockResponse answer(int status, String body, String... headers) {
        return new MockResponse.Builder()
                .code(status)
                .headers(Headers.of(headers))
                .body(body)
                .build();
    }

    private MockResponse items(RecordedRequest request) {
        var path = request.getUrl().pathSegments();
        if (path.get(0).equals("login")) {
            var token = "token-number-" + logins.incrementAndGet();
            tokens.add("Bearer " + token);
            return request.getBody().utf8().equals("u=app&p=" + TestClients.PASSWORD)
                    ? answer(200, "{\"token\": \"" + token + "\", \"expires_in\": " + lifetime + "}")
                    : answer(400, "wrong password");
        }
        var token = String.valueOf(request.getHeaders().get("Authorization"));
        if (!tokens.contains(token)) {
            return answer(401, "unknown: " + token);
        }
        if (!request.getMethod().equals("GET")) {
            rows.add(request.getBody().utf8());
            return answer(
                    201,
                    "{\"id\": " + (rows.size() - 1) + "}",
                    "Location",
                    "http://shop.invalid/items/" + (rows.size() - 1));
        }
        if (path.size() > 1 && Integer.parseInt(path.get(1)) >= rows.size()) {
            return answer(404, "");
        }
        var body = path.size() == 1 ? page.apply(rows).toString() : rows.get(Integer.parseInt(path.get(1)));
        return answer(body.isEmpty() ? 404 : 200, body);
    }

    private void connect(String settings) throws Exception {
        web.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                return application.apply(request);
            }
        });
        web.start(InetAddress.getLoopbackAddress(), 0);
        var client = TestClients.parse("user", "http: web/items, deadline: 30s,\n" + settings);
        endpoint = new HttpProtocol(false).endpoint(TestClients.spec(client, "127.0.0.1:" + web.getPort()), time);
        session = endpoint.open(Op.Connection.NEW);
    }

    private String proof() {
        var own = LedgerKeys.of("proof", Instant.EPOCH);
        return endpoint.prove(own.key(0), own.key(1)).error();
    }

    private Reply write() {
        return session.write(keys.key(written++), WITHIN);
    }

    private Reply read(int number) {
        return session.readKey(keys.key(number), WITHIN);
    }

    /** The proof is row 0, so key N is row N + 1. */
    private void baseline(String settings) throws Exception {
        connect(settings);
        assertThat(proof()).isEmpty();
        for (var number = 0; number < 5; number++) {
            assertThat(write().error()).isEmpty();
            assertThat(read(number).readResult()).isEqualTo(Op.ReadResult.FOUND);
            assertThat(session.read(WITHIN).error()).isEmpty();
        }
        session.endBaseline((kind, text) -> {
            if (kind == Notice.CREDENTIAL) {
                masked.add(text);
            } else if (!kind.isLogin()) {
                notices.put(kind, text);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                BY_ID,
                WRITE + ", save: {link: {header: location}}}, read: '${link}'",
                WRITE + ", save: {item: {header: Location, regex: '(\\d+)$'}}}, read: {get: '/items/${item}'}",
                "write: {method: patch, body: '${letters}', save: {item: '$..id'}}, read: '/items/${item}'"
            })
    void aDeletedRowIsMissing(String requests) throws Exception {
        baseline(LOGIN + requests);
        rows.set(2, "");

        assertThat(read(1).readResult()).isEqualTo(Op.ReadResult.ABSENT);
        assertThat(endpoint.storedKeys(keys.prefix())).hasSize(4).doesNotContainKey(keys.key(1));
        assertThat(endpoint.lookupAt("127.0.0.1:" + web.getPort())
                        .orElseThrow()
                        .find(List.of(keys.key(0), keys.key(1), keys.key(99))))
                .isEqualTo(Map.of(keys.key(0), true, keys.key(1), false));
        rows.set(2, rows.get(1));
        assertThat(read(1).readResult()).isEqualTo(Op.ReadResult.WRONG);
        assertThat(notices).isEmpty();
    }

    @Test
    void aLoginIsRenewedBeforeItExpiresAndAfterAnOutage() throws Exception {
        lifetime = 100;
        baseline(LOGIN + BY_ID);
        var before = logins.get();
        time.stall(Duration.ofSeconds(100));
        tokens.clear();
        assertThat(write().error()).isEmpty();
        time.stall(Duration.ofSeconds(70));
        assertThat(write().error()).isEmpty();

        Awaitility.await().atMost(WITHIN).until(() -> logins.get() == before + 2);
        assertThat(notices.get(Notice.SESSION_ENDED)).contains("expired during an outage");
        assertThat(masked).contains("token-number-1", "token-number-" + (before + 1));
    }

    @Test
    void aDestroyedSessionIsReportedAndRepeatedLossesFail() throws Exception {
        lifetime = 100;
        baseline(LOGIN + BY_ID);
        time.stall(Duration.ofSeconds(70));
        tokens.clear();
        assertThat(write().error()).isEmpty();
        assertThat(notices.get(Notice.SESSION_ENDED)).contains("before it expired");
        assertThat(rows).hasSize(7);

        tokens.clear();
        assertThat(write()).isEqualTo(Reply.fail("HTTP 401 unknown: Bearer [redacted]"));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1000})
    void aFixedTokenIsTheClientsMistakeOnlyIfItHasExpired(int left) throws Exception {
        var claims = "{\"exp\":" + (time.wallTime().getEpochSecond() + left) + "}";
        var token = "Bearer eyJhbGci."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(StandardCharsets.UTF_8))
                + ".x";
        tokens.add(token);
        baseline("headers: {Authorization: " + token + "}, " + BY_ID);
        tokens.clear();

        assertThat(write().outcome()).isEqualTo(Op.Outcome.FAIL);
        assertThat(notices.containsKey(Notice.MISTAKE)).isEqualTo(left < 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "${username} | eve | 'login' at stack.yaml:2: authentication failed: HTTP 400 wrong password",
                "$.token | $.jwt | 'login' at stack.yaml:2: authentication failed: HTTP 200 has no value for $.jwt (its keys: token",
                "$.id | $.item.id | 'write' at stack.yaml:2 failed: HTTP 201 has no value for $.item.id"
            })
    void aRequestThatDoesNotFitIsNamed(String right, String wrong, String message) throws Exception {
        connect((LOGIN + BY_ID).replace(right, wrong));
        assertThat(proof()).contains(message).doesNotContain("token-number");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "$.id | id | invalid JSONPath",
                "$.id | '$.a[' | invalid JSONPath",
                "$.id | '$.a[?(' | invalid JSONPath",
                "$.id | {regex: 'x'} | invalid value",
                "${item} | ${itme} | unknown placeholder ${itme}",
                "{item: | {id: | cannot be saved as 'id'",
                "secret: app | every: 1s | unknown placeholder ${username}",
                "${item} | ${id} | no request uses the saved value 'item'",
                "to: /login | method: get | cannot have a body",
                "${token} | ${item} | unknown placeholder ${item}"
            })
    void aMistakeInTheFileHasItsLine(String right, String wrong, String message) {
        assertThatThrownBy(() -> TestClients.parse("user", "http: web,\n" + (LOGIN + BY_ID).replace(right, wrong)))
                .hasMessageContainingAll("stack.yaml:2", message);
    }

    @Test
    void errorsWithStatus200AreNoAnswers() throws Exception {
        baseline(LOGIN + BY_ID);
        application = any -> answer(200, ERRORS);

        assertThat(session.read(WITHIN)).isEqualTo(Reply.fail("expected a JSON list, got HTTP 200"));
        assertThat(notices.get(Notice.ANSWER_CHANGED))
                .startsWith("before: HTTP 200 [{")
                .endsWith(ERRORS);
        assertThat(write().outcome()).isEqualTo(Op.Outcome.UNKNOWN);
        assertThat(read(0).outcome()).isEqualTo(Op.Outcome.FAIL);
        assertThatThrownBy(() -> endpoint.storedKeys(keys.prefix())).hasMessageContaining("no record");
        session.close();
        session = endpoint.open(Op.Connection.NEW);
        assertThat(session.read(WITHIN).error())
                .as("the next experiment learns again")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"data\": 9, \"new\": 1} | true",
                "{\"data\": null} | false",
                "{\"data\": null, \"errors\": [1]} | false",
                "{\"a\": 1} | false",
                "<html> | false"
            })
    void onlyWhatWasConstantIsRequired(String later, boolean served) throws Exception {
        connect("read: {post: '{}'}");
        for (var varying : List.of("a", "b", "a", "a", "a")) {
            application = request -> answer(
                    request.getMethod().equals("POST") ? 200 : 405,
                    "{\"data\": 1, \"2031-01\": 1, \"" + varying + "\": 1}");
            session.read(WITHIN);
        }
        session.endBaseline(notices::put);
        application = any -> answer(200, later);
        assertThat(session.read(WITHIN).error().isEmpty()).isEqualTo(served);
    }

    @ParameterizedTest
    @CsvSource({
        "200, 200, true",
        "404, 404, true",
        "302, 302, true",
        "200, 404, false",
        "302, 200, false",
        "401, 503, false"
    })
    void theUsualStatusIsTheOneFromBeforeTheFault(int before, int later, boolean served) throws Exception {
        connect("expect: usual");
        application = any -> answer(before, "");
        for (var request = 0; request < 5; request++) {
            assertThat(session.read(WITHIN).error()).isEmpty();
        }
        session.endBaseline(notices::put);
        application = any -> answer(later, "");
        assertThat(session.read(WITHIN).error().isEmpty()).isEqualTo(served);
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 500, 503})
    void aServerErrorIsNeverUsual(int status) throws Exception {
        connect("expect: usual");
        application = any -> answer(status, "");
        assertThat(session.read(WITHIN).error()).contains("HTTP " + status);
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_ID, WRITE + "}, read: '/items?title=${id}'"})
    void aFieldThatBecomesNullIsDamage(String requests) throws Exception {
        baseline(LOGIN + requests);
        rows.set(2, rows.get(2).replace("\"Oslo\"", "null"));

        assertThat(read(1).error()).contains("the field 'city'");
        assertThat(endpoint.storedKeys(keys.prefix()))
                .containsEntry(keys.key(1), Ledger.CORRUPTED)
                .containsEntry(keys.key(2), 1);
    }

    @Test
    void expectTurnsNoFieldCheckOff() throws Exception {
        baseline(LOGIN + BY_ID.replace("'/items/${item}'", "{get: '/items/${item}', expect: {without: Rome}}"));
        rows.set(1, rows.get(1).replace("Oslo", "Bern"));
        rows.set(2, rows.get(2).replace("Oslo", "Rome"));

        assertThat(read(0).error()).contains("the field 'city'");
        assertThat(read(1).error()).startsWith("expected no 'Rome'");
    }

    @ParameterizedTest
    @CsvSource({"7, true", "10, true", "10, false"})
    void aFullPageIsNoLoss(int size, boolean newest) throws Exception {
        page = all -> all.stream()
                .skip(newest ? Math.max(0, all.size() - size) : 0)
                .limit(size)
                .toList();
        baseline(LOGIN + WRITE + "}, read: '/items?title=${id}'");
        while (written < 15) {
            write();
            read(0);
        }

        assertThatThrownBy(() -> endpoint.storedKeys(keys.prefix())).hasMessageContaining("a page of " + size);
        assertThat(notices).containsOnlyKeys(Notice.MISTAKE);
    }

    @Test
    void aPageOfAnySizeThatFillsUpBeforeTheFaultIsNoLoss() throws Exception {
        page = all -> all.stream().limit(3).toList();
        connect(LOGIN + WRITE + "}, read: '/items?title=${id}'");
        assertThat(proof()).isEmpty();
        while (written < 35) {
            write();
            read(written - 1);
        }

        assertThatThrownBy(() -> endpoint.storedKeys(keys.prefix())).hasMessageContaining("a page of 3");
    }

    @Test
    void aCompleteListStillShowsALoss() throws Exception {
        baseline(LOGIN + WRITE + "}, read: '/items?title=${id}'");
        rows.clear();
        while (written < 17) {
            write();
            read(0);
        }

        assertThat(endpoint.storedKeys(keys.prefix())).hasSize(12);
    }

    @Test
    void aFormLoginKeepsCookiesAndItsRedirectAcknowledgesNothing() throws Exception {
        application = request -> {
            var cookies = String.valueOf(request.getHeaders().get("Cookie"));
            if (request.getUrl().encodedPath().equals("/login")) {
                if (request.getMethod().equals("GET")) {
                    return answer(200, "<input value=\"a+b\">", "Set-Cookie", "csrf=1; Secure; Domain=shop.invalid");
                }
                tokens.add(cookies + "; sid=" + request.getBody().utf8());
                return answer(302, "", "Set-Cookie", "sid=csrf=a%2Bb");
            }
            if (!tokens.contains(cookies)) {
                return answer(302, "", "Location", "/login?next=x");
            }
            return request.getMethod().equals("POST")
                            && rows.add(request.getBody().utf8())
                    ? answer(302, "", "Location", "/items")
                    : answer(200, String.join("\n", rows));
        };
        baseline("""
    login: [{get: /login, save: {csrf: {regex: 'value="(.*?)"'}}}, {to: /login, form: {csrf: '${csrf}'}, expect: {status: 302}}],
    write: {form: {title: '${id}'}, expect: {status: 302}}, read: '/items?q=${id}'
    """);
        tokens.clear();

        assertThat(write()).isEqualTo(Reply.fail("HTTP 302, which asks for a login"));
        assertThat(write().error()).isEmpty();
    }

    @Test
    void aRefusalAfterAnEarlierStepLeavesTheWriteUnknown() throws Exception {
        application = request -> answer(request.getUrl().encodedPath().equals("/cart") ? 200 : 400, "");
        connect("write: [{post: '${id}', to: /cart}, {method: POST, to: /order}]");
        assertThat(session.writeUnchecked("k", WITHIN)).isEqualTo(Reply.unknown("POST /order: HTTP 400"));
    }

    @Test
    void aKeyInAHeaderNeedsTextThatShowsTheRecord() throws Exception {
        application = request -> {
            var cart = String.valueOf(request.getHeaders().get("Cookie"));
            return answer(
                    200,
                    (request.getMethod().equals("POST") ? rows.add(cart) : rows.contains(cart)) ? "1 sock" : "empty");
        };
        baseline("headers: {Cookie: 'cart=${uuid}'}, write: {post: sock}, read: /cart, stored: 1 sock");
        rows.remove(1);
        assertThat(endpoint.storedKeys(keys.prefix())).hasSize(4);
    }

    @Test
    void dataThatANewLoginCannotSeeIsRefusedBeforeTheFault() throws Exception {
        application = request -> logins.get() > 1 ? answer(404, "") : items(request);
        connect(LOGIN + BY_ID);
        assertThat(proof()).isEqualTo(CustomEndpoint.NOT_FOUND);
    }

    @ParameterizedTest
    @CsvSource({"/items?id=7, OK", "/items?id=7&do=login, FAIL"})
    void aLoginOnTheSamePathIsRecognisedByItsQuery(String location, Op.Outcome outcome) throws Exception {
        application = any -> answer(302, "", "Location", location);
        connect(
                "login: {post: '${uuid}', to: '/items?do=login', expect: {status: 302}}, write: {post: a, expect: {status: 302}}");
        assertThat(session.writeUnchecked("k", WITHIN).outcome()).isEqualTo(outcome);
        assertThat(web.takeRequest().getBody().utf8()).hasSize(36);
    }

    @Test
    void anApplicationCanHaveItsOwnSignsForAMissingRecordAndSession() throws Exception {
        baseline(LOGIN + BY_ID + ", notFound: {status: 403, body: no such}, loggedOut: Please log in");
        application = any -> answer(403, "no such item");
        assertThat(endpoint.storedKeys(keys.prefix())).isEmpty();
        assertThat(notices).isEmpty();

        application = any -> answer(200, "Please log in to see " + keys.key(0));
        assertThat(read(0).outcome()).isEqualTo(Op.Outcome.FAIL);
        assertThat(notices).containsOnlyKeys(Notice.SESSION_ENDED);
    }

    @Test
    void anIgnoredFieldLeavesTheOthersChecked() throws Exception {
        baseline(LOGIN + BY_ID.replace("\"city\"", "\"zip\": 1, \"city\"") + ", ignore: [city]");
        rows.set(1, rows.get(1).replace("Oslo", "Bern"));
        rows.set(2, rows.get(2).replace("\"zip\": 1, ", ""));

        assertThat(endpoint.storedKeys(keys.prefix()))
                .containsEntry(keys.key(0), 1)
                .containsEntry(keys.key(1), Ledger.CORRUPTED);
    }

    @Test
    void anIgnoredFieldMustExist() throws Exception {
        connect(LOGIN + BY_ID + ", ignore: [town]");
        assertThat(proof()).startsWith("'ignore' at stack.yaml:2 has 'town'");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMissingRecordMustNotLookLikeAnError(boolean declared) throws Exception {
        application = request -> {
            var usual = items(request);
            return usual.getCode() == 404 ? answer(500, "no such row") : usual;
        };
        connect(LOGIN + BY_ID + (declared ? ", notFound: {status: 500, body: no such}" : ""));
        assertThat(proof())
                .matches(declared ? "" : "'read' at stack.yaml:2 cannot recognise a missing record.*no such row");
    }

    @ParameterizedTest
    @CsvSource({"/items/7, OK", "/items/new, UNKNOWN"})
    void expectChecksAHeader(String location, Op.Outcome outcome) throws Exception {
        application = any -> answer(302, "", "Location", location);
        connect("write: {post: a, expect: {status: 302, header: {location: '/items/\\d+'}}}");
        assertThat(session.writeUnchecked("k", WITHIN).outcome()).isEqualTo(outcome);
    }

    @Test
    void aRecordWithoutAKeyIsLostIfItsIdIsAssignedAgain() throws Exception {
        baseline(LOGIN + "write: {post: sock, save: {item: $.id}}, read: '/items/${item}', stored: sock");
        rows.remove(5);
        write();

        assertThat(endpoint.storedKeys(keys.prefix())).hasSize(5).doesNotContainKey(keys.key(4));
        assertThat(notices).containsOnlyKeys(Notice.IDS_REUSED);
    }

    @Test
    void failedLoginsBackOffAndARateLimitIsTheClientsFailure() throws Exception {
        baseline(LOGIN + BY_ID);
        var before = logins.get();
        application = request -> answer(
                request.getUrl().encodedPath().equals("/login")
                        ? (logins.incrementAndGet() > before + 2 ? 429 : 503)
                        : 401,
                "");
        for (var request = 0; request < 9; request++) {
            write();
            time.stall(Duration.ofMillis(500));
        }

        assertThat(logins.get() - before).isEqualTo(3);
        assertThat(notices).containsKey(Notice.MISTAKE);
    }

    @ParameterizedTest
    @CsvSource({"1970, true", "2099, false"})
    void aCookieThatHasExpiredIsDeleted(int year, boolean deleted) {
        var answer = new HttpAnswer(
                200, Headers.of("Set-Cookie", "sid=x; expires=Thu, 01-Jan-" + year + " 00:00:01 GMT; path=/"), "");
        assertThat(answer.cookies().get(0).deleted()).isEqualTo(deleted);
    }

    @Test
    void uncheckedWritesNeedConsentInAnExistingCluster(@TempDir Path folder) throws Exception {
        var text =
                "stack: a\nnamespace: a\npromises: {recoveryTime: 30s, redundancyTime: 1m}\nclients: {a: {http: a, write: {post: a}%s}}";
        var file = folder.resolve("stack.yaml");
        PodClients.requireSupported(StackFile.read(Files.writeString(file, text.formatted(", uncheckedWrites: true"))));
        var unasked = StackFile.read(Files.writeString(file, text.formatted("")));

        assertThatThrownBy(() -> PodClients.requireSupported(unasked))
                .hasMessageContainingAll("stack.yaml:4", "would write");
    }

    /** The second record returns errors, and so do all others if they are down too. */
    private void failRecords(boolean all) {
        application = request ->
                all || request.getUrl().encodedPath().equals("/items/2") ? answer(500, "no volume") : items(request);
    }

    private void assertReadBackFailsFor(int seconds) throws InterruptedException {
        for (var second = 0; second < seconds; second += 5) {
            assertThatThrownBy(() -> endpoint.storedKeys(keys.prefix())).hasMessageContaining("no volume");
            time.pause(Duration.ofSeconds(5));
        }
    }

    @Test
    void aRecordThatKeepsFailingAloneIsUnreadableUntilItReturns() throws Exception {
        baseline(LOGIN + BY_ID);
        failRecords(false);
        assertReadBackFailsFor(15);

        assertThat(endpoint.storedKeys(keys.prefix()))
                .containsEntry(keys.key(1), Ledger.UNREADABLE)
                .containsEntry(keys.key(2), 1);
        application = this::items;
        assertThat(endpoint.storedKeys(keys.prefix())).containsEntry(keys.key(1), 1);
    }

    @Test
    void anOutageDuringTheReadBackMakesNoRecordUnreadable() throws Exception {
        baseline(LOGIN + BY_ID);
        failRecords(false);
        assertReadBackFailsFor(5);
        failRecords(true);
        assertReadBackFailsFor(30);
        failRecords(false);
        assertReadBackFailsFor(15);
    }
}
