package aeterna.chaos.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import java.net.InetAddress;
import java.time.Duration;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client loads a page and then the script that the page names. */
class ReadSequenceTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final String PAGE = "{get: /, save: {script: {regex: 'src=\"(/assets/[^\"]+)\"'}}}";

    private volatile String named = "/assets/app-1.js";
    private volatile String served = named;
    private volatile int fallback = 404;

    private MockResponse answer(String path) {
        var script = path.equals(served);
        return new MockResponse.Builder()
                .code(script || path.equals("/") ? 200 : fallback)
                .addHeader("Content-Type", script ? "text/javascript" : "text/html")
                .body(script ? "start()" : "<script src=\"" + named + "\"></script>")
                .build();
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 200})
    void aScriptOfAnotherVersionFailsTheRead(int status) throws Exception {
        fallback = status;
        try (var web = new MockWebServer()) {
            web.setDispatcher(new Dispatcher() {
                @Override
                public MockResponse dispatch(RecordedRequest request) {
                    return answer(request.getUrl().encodedPath());
                }
            });
            web.start(InetAddress.getLoopbackAddress(), 0);
            var client = TestClients.parse("page", "http: 'web:80/', read: [" + PAGE + ", {get: '${script}'}]");
            var endpoint = client.protocol().endpoint(TestClients.spec(client, "127.0.0.1:" + web.getPort()));
            try (var session = endpoint.open(Op.Connection.NEW)) {
                for (var i = 0; i < 5; i++) {
                    assertThat(session.read(LONG).outcome()).isEqualTo(Op.Outcome.OK);
                }
                session.endBaseline((kind, text) -> {});

                named = "/assets/app-2.js";
                assertThat(session.read(LONG).outcome()).isEqualTo(Op.Outcome.FAIL);
                served = named;
                assertThat(session.read(LONG).outcome()).isEqualTo(Op.Outcome.OK);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "read: [PAGE, /other]                                   | no request uses",
                "read: [/other, PAGE]                                   | cannot save",
                "read: ['${script}', PAGE]                              | unknown placeholder",
                "write: {post: '${id}'}, read: [/other, '/items/${id}'] | the one request",
                "every: 1ms                                             | local ports"
            })
    void whatCannotWorkIsRefused(String keys, String reason) {
        assertThatThrownBy(() -> TestClients.parse("page", "http: 'web:80/', " + keys.replace("PAGE", PAGE)))
                .isInstanceOf(Problem.class)
                .hasMessageContaining(reason);
    }
}
