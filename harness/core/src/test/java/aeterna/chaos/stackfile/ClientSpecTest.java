package aeterna.chaos.stackfile;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.ExpectedAnswer;
import aeterna.chaos.client.http.HttpPlanEndpoint;
import aeterna.chaos.client.http.HttpStep;
import aeterna.chaos.client.http.HttpTransport;
import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.client.tcp.TcpEndpoint.TcpExchange;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.ClientWork;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientSpecTest {
    private static StackFile file(String client) {
        return StackFile.read(Yaml.parse("shop.yaml", """
            stack: shop
            promises: {served again within: 5m, redundant again within: 10m}
            clients:
              one: {%s}
            """.formatted(client)), Path.of("."));
    }

    private static ClientSpec client(String client) {
        return file(client).clients().get(0);
    }

    @Test
    void theDeadlineAndTheLatencyLimitReachTheWorkload() {
        var file = file("http: 'web:80/', deadline: 5s, latencyLimit: 4s");

        assertThat(file.work(file.clients().get(0)))
                .isEqualTo(new ClientWork(false, ofMillis(100), ofSeconds(5), ofSeconds(4)));
    }

    @Test
    void aDatabaseClientWithALongDeadlineAsksLessOften() {
        assertThat(client("postgres: 'db:5432/shop', deadline: 5s").every()).isEqualTo(ofMillis(250));
    }

    @Test
    void aWriteHasTheContentTypeOfTheFile() throws Exception {
        var form = client(
                "http: web, write: {post: 'id=${id}'}, read: '/${id}', headers: {content-type: application/x-www-form-urlencoded}");
        try (var server = new MockWebServer()) {
            server.start();
            server.enqueue(new MockResponse.Builder().build());
            try (var session = new HttpPlanEndpoint(
                            "form",
                            server.url("/").toString(),
                            TestClients.plan(form),
                            ofSeconds(3),
                            HttpTransport.of(TestClients.spec(form, "unused:1"), false),
                            Timekeeper.system())
                    .open(Op.Connection.NEW)) {
                session.write("key", ofSeconds(30));
            }

            assertThat(server.takeRequest().getHeaders().values("Content-Type"))
                    .containsExactly("application/x-www-form-urlencoded");
        }
    }

    @Test
    void expectedAnswersAreRead() {
        var web = TestClients.plan(client(
                "http: 'web:80/', expect: {status: 200, body: pong}, write: {post: '${id}', expect: {status: 201}},"
                        + " read: '/${id}', mentions: 2"));

        assertThat(web.poll().get(0).expect().orElseThrow().answer())
                .isEqualTo(ExpectedAnswer.status(200).containing("pong"));
        assertThat(web.write())
                .containsExactly(HttpStep.of("POST", "/", Optional.of("${id}"), ExpectedAnswer.status(201)));
        assertThat(web.read().orElseThrow().mentions()).isEqualTo(2);
        assertThat(TestClients.exchange(
                        client("tcp: 'queue:1', send: \"PING\\x00\\x7f\\x85\\x9f\\xff\\r\\n\", expect: PONG")))
                .isEqualTo(new TcpExchange("PING\0\177\205\237\377\r\n", "PONG"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        http: 'http://web:8080/'                      | web   | 8080 | ""
        http: 'HTTP://Web/a?b=c@d'                    | web   | 80   | a?b=c@d
        http: 'web.shop.svc.cluster.local:8080/a'     | web   | 8080 | a
        http: 'web.shop:http?a=1'                     | web   | http | ?a=1
        postgres: 'postgresql://db.shop.svc/orders'   | db    | 5432 | orders
        postgres: 'db/orders?prepareThreshold=0'      | db    | ""   | orders?prepareThreshold=0
        redis: 'redis://cache/0', secret: null        | cache | 6379 | 0
        tcp: 'tcp://mail:25', send: ~                 | mail  | 25   | ""
        """)
    void acceptsUrlsAndDnsNames(String settings, String service, String port, String path) {
        assertThat(client(settings))
                .extracting(
                        ClientSpec::service,
                        ClientSpec::port,
                        client -> client.address().path(),
                        ClientSpec::secret,
                        client -> client.arguments().written().containsKey("send"))
                .containsExactly(service, port, path, Optional.empty(), false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://other.test/${id}", "web:80/${id}", "//other.test/${id}", "/\\other.test/${id}"})
    void aWriteAndItsReadBackStayOnTheService(String path) {
        for (var settings : List.of(
                "http: web, write: {post: a, to: '%s'}, read: '/${id}'",
                "http: web, write: {post: '${id}'}, read: '%s'")) {
            assertThatThrownBy(() -> file(settings.formatted(path)))
                    .hasMessage("shop.yaml:4: invalid path '" + path + "'");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        http: web, deadline: soon                   | 'soon'                        | 45s
        http: web, deadline: 5m                     | is too long                   | Use at most 30s
        http: web, latencyLimit: 3s                 | exceeds the deadline of 2 s   | set deadline: 3s
        postgres: db/a, deadline: 5s, every: 100ms  | more than 20 connections      | Use every: 250ms
        http: web, expect: ok                       | neither a status nor a body   | Write expect:
        http: web, expect: {status: 42}             | '42'                          | from 200 to 599
        http: web, send: PING                       | does not apply to http        | Remove it
        http: web, mentions: 2                      | no effect without 'write'     | Add 'write'
        redis: cache, expect: PONG                  | does not apply to redis       | Remove it
        tcp: queue, expect: {status: 200}           | must be text                  | in double quotes
        https: 'http://web'                         | does not match the key        | https://
        https: web, http: web                       | more than one protocol        | Specify one
        https: web, tls: false                      | requires TLS                  | verify: false
        https: web, tls: ca                         | invalid value for 'tls'       | ca: SECRET
        https: web, tls: {ca: a, verify: false}     | 'ca' has no effect            | Remove one
        https: web, tls: {caKey: a}                 | no effect without 'ca'        | Add 'ca'
        https: web, tls: {verify: no}               | invalid value 'no'            | true or false
        https: web, tls: {serverName: '*.a'}        | invalid server name           | DNS name
        https: web, tls: {ca: A B}                  | not the name of a Secret      | NAMESPACE/NAME
        postgres: 'db/a?sslmode=disable', tls: true | would override 'tls'          | Remove
        postgres: db/a, username: a, tls: true      | no effect without 'secret'    | Add 'secret'
        grpc: 'quote:1/a.B/Get'                     | invalid gRPC service name     | health check
        grpc: quote, expect: {status: 200}          | does not apply to grpc        | Remove it
        grpc: quote, headers: {TE: a}               | sets the header               | Remove it
        redis: cache, http2: true                   | does not apply to redis       | Remove it
        http: a, http2: true, headers: {Upgrade: b} | does not allow the header     | Remove it
        http: web, headers: {A: {key: b}}           | 'secret' is missing           | Add it
        cassandra: db                               | 'cassandra' is not supported  | container client
        http: 'redis://web'                         | does not match the key        | http://
        http: 'web:70000'                           | invalid port                  | 65535
        http: 'web:80//other/'                      | invalid path                  | single slash
        http: 'web:80/${id}/other'                  | invalid path                  | single slash
        http: 'web:80/${id}'                        | does not write                | Add 'write'
        http: web, read: /a, expect: {body: ok}     | 'expect' has no effect        | Move it into 'read'
        postgres: 'postgres://a:b@db/shop'          | contains credentials          | secret: NAME
        postgres: 'db/shop?host=other'              | cannot change the host        | SERVICE:PORT/DATABASE
        redis: 'cache:6379/2'                       | only database 0               | SERVICE:PORT
        tcp: 'queue:1/a'                            | cannot have a path            | SERVICE:PORT
        tcp: queue, secret: login                   | does not apply to tcp         | Remove it
        redis: cache, passwordKey: pw               | no effect without 'secret'    | Add 'secret'
        http: web, headers: {X-Name: Müller}        | not printable ASCII           | Percent-encode
        http: web, headers: {'X Name': a}           | invalid header name           | letters
        http: web, headers: {a: b, A: c}            | set twice                     | Keep one
        http: web, headers: {Content-Length: 1}     | sets the header               | Remove it
        sse: web, headers: {X-Id: '${id}'}          | not replaced in headers       | HTTP clients
        http: a, secret: b, headers: {Authorization: c} | both 'secret' and         | Keep one
        """)
    void badValuesAreRefusedWithTheirLineAndAFix(String client, String cause, String fix) {
        assertThatThrownBy(() -> file(client))
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.getMessage() + " " + problem.remedy())
                                .contains("shop.yaml:4: ", cause, fix));
    }

    @Test
    void aWriteIsSentWithoutAPromiseAboutData() {
        var file = file("http: web, write: {post: vote}");

        assertThat(file.work(file.clients().get(0)).uncheckedWrites()).isTrue();
    }
}
