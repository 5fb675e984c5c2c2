package aeterna.chaos.own;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.ExpectedAnswer;
import aeterna.chaos.client.FakeShop;
import aeterna.chaos.client.TcpEndpoint.TcpExchange;
import aeterna.chaos.model.Problem;
import aeterna.chaos.workload.ClientWork;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void expectedAnswersAreRead() {
        var web = client(
                        "http: 'web:80/', expect: {status: 200, body: pong}, write: {post: '${id}', expect: {status: 201}},"
                                + " read: '/${id}', mentions: 2")
                .dialogue(Map.of());

        assertThat(web.expected()).isEqualTo(ExpectedAnswer.status(200).containing("pong"));
        assertThat(web.write())
                .contains(FakeShop.WRITE.expecting(ExpectedAnswer.status(201)).mentioned(2));
        assertThat(client("tcp: 'queue:1', send: \"PING\\x00\\r\\n\", expect: PONG")
                        .exchange())
                .isEqualTo(new TcpExchange("PING\0\r\n", "PONG"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        http: web, deadline: soon                   | is no duration                | Write it like 45s
        http: web, deadline: 5m                     | is too long                   | Use at most 30s
        http: web, latencyLimit: 3s                 | exceeds the deadline of 2 s   | set deadline: 3s
        postgres: db/a, deadline: 5s, every: 100ms  | more than 20 connections      | Use every: 250ms
        http: web, expect: ok                       | neither a status nor a body   | Write expect:
        http: web, expect: {status: 42}             | from 200 to 599               | Write a number
        http: web, send: PING                       | says nothing to http          | Leave it out
        http: web, mentions: 2                      | for a client that writes      | Add write and read
        redis: cache, expect: PONG                  | says nothing to redis         | Leave it out
        tcp: queue, expect: {status: 200}           | must be text                  | in double quotes
        """)
    void badValuesAreRefusedWithTheirLineAndAFix(String client, String cause, String fix) {
        assertThatThrownBy(() -> file(client))
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.getMessage() + " " + problem.remedy())
                                .contains("shop.yaml", "line 4: ", cause, fix));
    }
}
