package aeterna.chaos.client.stream;

import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.http.ClientHeader;
import aeterna.chaos.client.http.HttpProtocol;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import java.util.List;

/** {@code websocket}: messages that the server pushes, or sends in response to the client's. */
public record WebSocketProtocol() implements StreamProtocol {
    private static final ValueType<String> MESSAGE =
            HttpProtocol.template(Placeholder.ID, Placeholder.UUID, Placeholder.INT);
    private static final Key<List<String>> SUBSCRIBE =
            Key.optional("subscribe", ValueType.listOf(MESSAGE), "Text messages to send once after connecting.");
    private static final Key<String> SEND = Key.optional(
            "send", MESSAGE, "A text message to send for each request. Omit it if the server pushes messages.");
    private static final Key<String> EXPECT = Key.optional(
            "expect", MESSAGE, "Text that a message must contain to count. It may have the placeholders of `send`.");

    @Override
    public String name() {
        return "websocket";
    }

    @Override
    public String description() {
        return "`SERVICE:PORT/PATH`. The client holds a WebSocket open, and waits for its [messages](#streams).";
    }

    @Override
    public List<UrlScheme> schemes() {
        return List.of(new UrlScheme("ws", 80, false), new UrlScheme("wss", 443, true));
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(SUBSCRIBE, SEND, EXPECT);
    }

    @Override
    public String silenceRemedy() {
        return "add 'send'";
    }

    /** A message could be any command. */
    @Override
    public boolean mayChangeData(Arguments client) {
        return client.has(SEND) || client.has(SUBSCRIBE);
    }

    @Override
    public void validate(String path, Arguments client) {
        StreamProtocol.super.validate(path, client);
        ClientHeader.rejectManaged(client, "connection|upgrade|sec-websocket-(key|version|extensions)");
        for (var form : Placeholder.in(client.find(EXPECT).orElse(""))) {
            if (!Placeholder.in(client.find(SEND).orElse("")).contains(form)) {
                throw client.problem(
                        EXPECT, "'expect' has " + form + ", and 'send' does not", "Use it in both, or in neither.");
            }
        }
    }

    @Override
    public CustomEndpoint endpoint(EndpointSpec client) {
        var subscribe = client.find(SUBSCRIBE).orElse(List.of());
        var send = client.find(SEND);
        return new StreamEndpoint(
                client,
                client.find(EXPECT).orElse(""),
                (http, request) -> new WebSocketStream(http, request, client.deadline(), subscribe, send));
    }
}
