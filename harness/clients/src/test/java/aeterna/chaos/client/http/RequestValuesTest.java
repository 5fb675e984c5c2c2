package aeterna.chaos.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.ExpectedAnswer;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okio.Buffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class RequestValuesTest {
    private static final String TEXT = "a/b?c&d=\"é\" <\r\n${id}";

    private static Request request(String path, String body, String type, String value) {
        return new RequestValues("k", Map.of("v", value), Map.of())
                .request(
                        HttpStep.of("POST", path, Optional.of(body), ExpectedAnswer.SUCCESS),
                        HttpUrl.get("http://127.0.0.1:1"),
                        Map.of("Content-Type", type, "Token", "${v}", "Later", "${missing}"));
    }

    private static String body(String template, String type, String value) throws IOException {
        var buffer = new Buffer();
        request("/", template, type, value).body().writeTo(buffer);
        return buffer.readUtf8();
    }

    @Test
    void aSavedValueStaysOneValue() throws IOException {
        var request = request("/items/${v}?q=${v}", "", "text/plain", TEXT);
        assertThat(request.url().pathSegments()).containsExactly("items", TEXT);
        assertThat(request.url().queryParameter("q")).isEqualTo(TEXT);
        assertThat(request.header("Token")).isEqualTo("a/b?c&d=\"%C3%A9\" <%0D%0A${id}");
        assertThat(request.header("Later")).isNull();
        assertThat(HttpAnswer.parse(body("[\"\\\"${v}\", ${v}]", "application/json", TEXT))
                        .valueStream()
                        .map(JsonNode::asString))
                .containsExactly("\"" + TEXT, TEXT);
        assertThat(body("[${v}]", "application/json", "42")).isEqualTo("[42]");
        assertThat(body("a=${v}", "application/x-www-form-urlencoded", "1&b=2")).isEqualTo("a=1%26b%3D2");
        assertThat(body("<a>${v}</a>", "text/xml", "<&")).isEqualTo("<a>&lt;&amp;</a>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/items/7?x=1", "https://shop.invalid/items/7?x=1", "//user@shop.invalid:9/items/7?x=1"})
    void aSavedUrlStaysOnTheService(String link) {
        assertThat(request("${v}", "", "text/plain", link).url()).hasToString("http://127.0.0.1:1/items/7?x=1");
    }
}
