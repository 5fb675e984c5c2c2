package aeterna.chaos.aeterna.client;

import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.client.RegisterStore;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import okhttp3.HttpUrl;
import okhttp3.Request;
import tools.jackson.core.JacksonException;

/** Registers as points with a number in their payload. Qdrant logs every delete, whether or not the point exists. */
record QdrantRegisters(QdrantEndpoint endpoint, HttpUrl points) implements RegisterStore {

    @Override
    public void prepare() {
        // The stack creates the collection.
    }

    @Override
    public RegisterStore at(String address) {
        return endpoint.at(address).registers().orElseThrow();
    }

    @Override
    public RegisterConnection connect(Duration deadline) {
        var http = new HttpOnce(Op.Connection.REUSED);
        return new RegisterConnection() {
            @Override
            public RegisterReply send(RegisterRequest request) {
                if (request.function() == KeyFunction.CAS) {
                    return RegisterReply.of(Reply.fail("this client has no compare-and-set"));
                }
                return request.reads()
                        ? read(http, request.key(), deadline)
                        : RegisterReply.of(http.send(change(request), deadline, endpoint::written));
            }

            @Override
            public void close() {
                http.close();
            }
        };
    }

    private Request change(RegisterRequest request) {
        var key = request.key();
        return request.deletes()
                ? endpoint.deleting(Map.of("points", List.of(QdrantEndpoint.id(key))))
                : endpoint.put(key, Map.of("key", key, "writer", "aeterna-chaos", "value", request.value()));
    }

    /** Asks one replica. Concurrent writes may leave replicas with different values, and a read of all would then omit the point. */
    private RegisterReply read(HttpOnce http, String key, Duration deadline) {
        var request = QdrantEndpoint.post(points, Map.of("ids", List.of(QdrantEndpoint.id(key)), "with_payload", true));
        try {
            var found = HttpOnce.JSON.readTree(http.fetch(request, deadline)).path("result");
            if (!found.isArray()) {
                return RegisterReply.of(Reply.fail("the response has no list of points"));
            }
            var value = found.path(0).path("payload").path("value").asLong(KeyOp.GARBLED);
            return RegisterReply.read(found.isEmpty() ? KeyOp.ABSENT : value > 0 ? value : KeyOp.GARBLED);
        } catch (IOException | JacksonException unread) {
            return RegisterReply.of(Reply.fail(Words.of(unread)));
        }
    }
}
