package aeterna.chaos.client.stream;

import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.ResponseMemory;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import okio.ByteString;

/** The messages of a WebSocket. Binary messages are read as UTF-8. */
final class WebSocketStream extends MessageStream {
    private static final int NORMAL_CLOSURE = 1000;
    private static final String EXTENSIONS = "Sec-WebSocket-Extensions";

    private final OkHttpClient http;
    private final Request handshake;
    private final List<String> subscribe;
    private final Optional<String> send;
    private final ResponseMemory memory;
    private WebSocket socket;

    WebSocketStream(
            OkHttpClient http, Request handshake, Duration deadline, List<String> subscribe, Optional<String> send) {
        super(send.isPresent());
        memory = new ResponseMemory(ResponseMemory.LIMIT, deadline);
        this.http = http.newBuilder()
                .socketFactory(new CountingSockets(memory))
                .addInterceptor(WebSocketStream::uncompressed)
                .build();
        this.handshake = handshake;
        this.subscribe = subscribe;
        this.send = send;
    }

    /** The size of a compressed message is not known before it is in memory, so the client offers no compression. */
    private static Response uncompressed(Interceptor.Chain chain) throws IOException {
        var response = chain.proceed(
                chain.request().newBuilder().removeHeader(EXTENSIONS).build());
        if (response.header(EXTENSIONS) != null) {
            chain.call().cancel();
            throw new ProtocolException("the server uses a WebSocket extension that the client did not offer");
        }
        return response;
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
            memory.close();
        }

        @Override
        public void onMessage(WebSocket from, ByteString bytes) {
            onMessage(from, bytes.utf8());
        }

        @Override
        public void onClosing(WebSocket from, int code, String reason) {
            memory.close();
            close("the server closed the WebSocket with code " + code + " " + reason);
        }

        @Override
        public void onFailure(WebSocket from, Throwable cause, Response response) {
            memory.close();
            failed(cause);
        }
    }
}
