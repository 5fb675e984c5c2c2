package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.TemplateEndpoint.Dialogue;
import aeterna.chaos.client.TemplateEndpoint.Write;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TemplateEndpointTest {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final TemplateEndpoint orders;
    private volatile int code = 200;
    private volatile String answer = "";
    private volatile int announced;

    TemplateEndpointTest() throws IOException {
        server.createContext("/", exchange -> {
            var body = answer.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(code, Math.max(announced, body.length));
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        orders = new TemplateEndpoint(
                "orders",
                "http://127.0.0.1:" + server.getAddress().getPort(),
                new Dialogue("/", Optional.of(new Write("POST", "/", "${id}", "/${id}")), Map.of()));
    }

    @AfterEach
    void close() {
        server.stop(0);
    }

    @Test
    void aValueIsThereWhereTheAnswerHasIt() throws IOException {
        answer = "{\"id\": \"one\"}";

        assertThat(orders.has("one")).isTrue();
        assertThat(orders.has("two")).isFalse();
    }

    @Test
    void whatIsNotFoundIsNotThere() throws IOException {
        code = 404;
        answer = "there is no one";

        assertThat(orders.has("one")).isFalse();
    }

    @Test
    void anAnswerThatBreaksOffOrIsAnotherSaysNothing() {
        announced = 100;
        assertThatThrownBy(() -> orders.has("one")).isInstanceOf(IOException.class);

        announced = 0;
        code = 500;
        answer = "one";
        assertThatThrownBy(() -> orders.has("one"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("HTTP 500");
    }
}
