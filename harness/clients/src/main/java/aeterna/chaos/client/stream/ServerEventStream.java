package aeterna.chaos.client.stream;

import aeterna.chaos.client.ResponseMemory;
import aeterna.chaos.client.http.HttpOnce;
import java.io.IOException;
import java.time.Duration;
import java.util.regex.Pattern;
import okhttp3.Call;
import okhttp3.Callback;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import okio.Buffer;
import okio.BufferedSource;
import okio.ByteString;

/** The events of a {@code text/event-stream} response. A message is the lines of one event, with their field names. */
final class ServerEventStream extends MessageStream implements Callback {
    private static final ByteString BYTE_ORDER_MARK = ByteString.decodeHex("efbbbf");
    private static final Pattern DATA = Pattern.compile("^data(:|$)", Pattern.MULTILINE);

    private final Call call;
    private final boolean comments;
    private final ResponseMemory memory;

    /** @param comments whether a comment line counts as a message */
    ServerEventStream(OkHttpClient http, Request request, Duration deadline, boolean comments) {
        super(false);
        memory = new ResponseMemory(ResponseMemory.LIMIT, deadline);
        this.comments = comments;
        call = http.newCall(
                request.header("Accept") != null
                        ? request
                        : request.newBuilder()
                                .header("Accept", "text/event-stream")
                                .build());
    }

    @Override
    void request(String key) {
        if (!call.isExecuted()) {
            call.enqueue(this);
        }
    }

    @Override
    void release(boolean orderly) {
        call.cancel();
    }

    @Override
    public void onFailure(Call from, IOException cause) {
        failed(cause);
    }

    @Override
    public void onResponse(Call from, Response response) {
        try (response;
                memory) {
            var type = response.header("Content-Type", "");
            if (response.code() != 200) {
                lost(HttpOnce.said(response.code(), ""));
            } else if (!type.matches("(?i)text/event-stream\\s*(;.*)?")) {
                lost("expected the content type text/event-stream, got '" + type + "'");
            } else {
                opened();
                read(response.body().source());
                lost("the server ended the event stream");
            }
        } catch (IOException broken) {
            failed(broken);
        }
    }

    private void read(BufferedSource body) throws IOException {
        if (body.rangeEquals(0, BYTE_ORDER_MARK)) {
            body.skip(BYTE_ORDER_MARK.size());
        }
        var event = new StringBuilder();
        var line = new Buffer();
        var afterReturn = false;
        // A line ends with CR, LF or both.
        while (!body.exhausted()) {
            var next = body.readByte();
            if (next == '\r' || (next == '\n' && !afterReturn)) {
                accept(line.readUtf8(), event);
                if (event.isEmpty()) {
                    memory.close();
                }
            } else if (next != '\n') {
                line.writeByte(next);
            }
            afterReturn = next == '\r';
            memory.add(1);
        }
    }

    private void accept(String line, StringBuilder event) {
        if (line.isEmpty()) {
            if (DATA.matcher(event).find()) {
                message(event.toString());
            }
            event.setLength(0);
            event.trimToSize();
        } else if (!line.startsWith(":")) {
            event.append(line).append('\n');
        } else if (comments) {
            message(line);
        }
    }
}
