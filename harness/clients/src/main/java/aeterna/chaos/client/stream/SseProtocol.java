package aeterna.chaos.client.stream;

import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.http.HttpProtocol;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import java.util.List;

/** {@code sse}: server-sent events. */
public record SseProtocol() implements StreamProtocol {
    private static final Key<String> EXPECT = Key.optional(
            "expect", HttpProtocol.template(), "Text that an event must contain to count, such as `event: price`.");
    private static final Key<Boolean> COMMENTS = Key.optional(
                    "comments", ValueType.flag(), "Count comment lines, which servers send as keep-alives, as events.")
            .withDefault("false");

    @Override
    public String name() {
        return "sse";
    }

    @Override
    public String description() {
        return "`SERVICE:PORT/PATH`. The client holds a stream of server-sent events open, and waits for its [messages](#streams).";
    }

    @Override
    public List<UrlScheme> schemes() {
        return List.of(new UrlScheme("http", 80, false), new UrlScheme("https", 443, true));
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(EXPECT, COMMENTS);
    }

    @Override
    public String silenceRemedy() {
        return "set 'comments'";
    }

    @Override
    public CustomEndpoint endpoint(EndpointSpec client) {
        var comments = client.get(COMMENTS);
        return new StreamEndpoint(
                client,
                client.find(EXPECT).orElse(""),
                (http, request) -> new ServerEventStream(http, request, client.deadline(), comments));
    }
}
