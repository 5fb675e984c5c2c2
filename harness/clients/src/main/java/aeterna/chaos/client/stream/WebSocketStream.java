package aeterna.chaos.client.stream;

import aeterna.chaos.client.Placeholder;
import java.util.List;
import java.util.Optional;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import okio.ByteString;

/** The messages of a WebSocket. Binary messages are read as UTF-8. */
final class WebSocketStream extends MessageStream {
    private static final int NORMAL_CLOSURE = 1000;

    private final OkHttpClient http;
    private final Request handshake;
    private final List<String> subscribe;
    private final Optional<String> send;
    private WebSocket socket;

    WebSocketStream(OkHttpClient http, Request handshake, List<String> subscribe, Optional<String> send) {
        super(send.isPresent());
        this.http = http;
        this.handshake = handshake;
        this.subscribe = subscribe;
        this.send = send;
    }

    @Override
    void request(String key) {
        if (socket == null) {
            socket = http.newWebSocket(handshake, new FrameListener());
            subscribe.forEach(text -> socket.send(Placeholder.fill(text, key)));
        }
        send.ifPresent(text -> socket.send(Placeholder.fill(text, key)));
    }

    @Override
    void release(boolean orderly) {
        if (socket != null && !(orderly && socket.close(NORMAL_CLOSURE, null))) {
            socket.cancel();
        }
    }

    private final class FrameListener extends WebSocketListener {
        @Override
        public void onOpen(WebSocket from, Response response) {
            opened();
        }

        @Override
        public void onMessage(WebSocket from, String text) {
            message(text);
        }

        @Override
        public void onMessage(WebSocket from, ByteString bytes) {
            message(bytes.utf8());
        }

        @Override
        public void onClosing(WebSocket from, int code, String reason) {
            close("the server closed the WebSocket with code " + code + " " + reason);
        }

        @Override
        public void onFailure(WebSocket from, Throwable cause, Response response) {
            failed(cause);
        }
    }
}
