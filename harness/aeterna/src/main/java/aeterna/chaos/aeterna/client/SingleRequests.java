package aeterna.chaos.aeterna.client;

import aeterna.chaos.client.Reply;
import aeterna.chaos.client.Timeouts;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import okhttp3.Request;

/** Requests outside of a session, each over a new connection. */
final class SingleRequests {
    private SingleRequests() {}

    static Reply ping(Request request, HttpOnce.Meaning meaning) {
        return send(request, Timeouts.QUESTION, meaning).ofRead();
    }

    static Reply send(Request request, Duration within, HttpOnce.Meaning meaning) {
        try (var http = new HttpOnce(Op.Connection.NEW)) {
            return http.send(request, within, meaning);
        }
    }

    /** Returns the response body, and throws unless the status is 200. */
    static String fetch(Request request, Duration within) throws IOException {
        try (var http = new HttpOnce(Op.Connection.NEW)) {
            return http.fetch(request, within);
        }
    }
}
