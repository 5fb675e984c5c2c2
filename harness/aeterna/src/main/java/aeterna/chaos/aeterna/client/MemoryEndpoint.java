package aeterna.chaos.aeterna.client;

import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okhttp3.Response;
import tools.jackson.core.JacksonException;

/**
 * The memory endpoint of the Aeterna API. A write adds a memory, and is acknowledged with 200 when PostgreSQL and Qdrant have stored it.
 * A read searches both.
 */
public final class MemoryEndpoint implements Endpoint {
    private static final Duration LISTING = Duration.ofSeconds(20);
    private static final String LAYER = "session";

    /** The item that every read searches for. It resembles no client key, so it is always the nearest match. */
    private static final String LANDMARK = "a landmark that every search of the harness looks for";

    /** More than the longest run writes; the API refuses more than 100 000. */
    private static final int ALL = 100_000;

    /** Aeterna's server lists no more than this, whatever the request's limit. */
    private static final int UPSTREAM_LIST_LIMIT = 1000;

    /** How Aeterna's server says that it has nowhere to store a memory. Its discovery endpoint lists the paths regardless. */
    private static final List<String> UNSUPPORTED =
            List.of("Embedding service not configured", "No provider for layer");

    private final int listLimit;
    private final String name;
    private final HttpUrl memory;

    /**
     * @param name as in reports
     * @param address such as {@code http://127.0.0.1:30080}
     */
    public MemoryEndpoint(String name, String address) {
        this(name, address, ALL);
    }

    private MemoryEndpoint(String name, String address, int listLimit) {
        this.listLimit = listLimit;
        this.name = name;
        memory = HttpUrl.get(address)
                .newBuilder()
                .addPathSegments("api/v1/memory")
                .build();
    }

    /** The endpoint of Aeterna's own server. */
    public static MemoryEndpoint ofUpstream(String name, String address) {
        return new MemoryEndpoint(name, address, UPSTREAM_LIST_LIMIT);
    }

    /**
     * Adds a memory, to find out whether the server can.
     *
     * @throws IOException if the request fails in a way that an outage could explain
     */
    public boolean isSupported() throws IOException {
        var refused = new AtomicBoolean();
        var reply = SingleRequests.send(adding(LANDMARK), LISTING, (response, body) -> {
            refused.set(UNSUPPORTED.stream().anyMatch(body::contains));
            return added(response, body);
        });
        if (reply.outcome() != Op.Outcome.OK && !refused.get()) {
            throw new IOException(reply.error());
        }
        return !refused.get();
    }

    private static Reply added(Response response, String body) {
        return response.code() == 200 && body.contains("\"memoryId\"")
                ? HttpEndpoint.done(response)
                : HttpEndpoint.notAcknowledged(response, body);
    }

    /** Ensures that the search target exists. */
    @Override
    public ClientSession open(Op.Connection connection) throws IOException {
        // Concurrent clients may create duplicates, which is harmless.
        if (!landmarkIn(SingleRequests.fetch(searching(), LISTING))) {
            var made = SingleRequests.send(adding(LANDMARK), LISTING, MemoryEndpoint::added);
            if (made.outcome() != Op.Outcome.OK) {
                throw new IOException("cannot create the memory that reads search for: " + made.error());
            }
        }
        return new HttpSession(
                new HttpOnce(connection), this::adding, MemoryEndpoint::added, this::searching, MemoryEndpoint::found);
    }

    /** Only the substitute uses the prefix, to shorten its answer. A list that may be cut off is an error, and no proof of a loss. */
    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        var listing = post("list", Map.of("layer", LAYER, "prefix", prefix, "limit", listLimit));
        var keys = new TreeMap<String, Integer>();
        var items =
                HttpOnce.JSON.readTree(SingleRequests.fetch(listing, LISTING)).get("items");
        if (items.size() >= listLimit) {
            throw new IOException("the API lists only " + listLimit + " memories, and may have more");
        }
        items.valueStream()
                .map(item -> item.get("content").asString())
                .filter(content -> content.startsWith(prefix))
                .forEach(key -> keys.merge(key, 1, Integer::sum));
        return keys;
    }

    @Override
    public String describe(ClientOperation operation) {
        return operation == ClientOperation.WRITE ? "adding a memory" : "memory search";
    }

    @Override
    public Reply ping() {
        return SingleRequests.ping(searching(), HttpEndpoint::read);
    }

    /** Deletes all memories that the harness wrote. Only the substitute can. */
    public void deleteAll() throws IOException {
        var layer = memory.newBuilder().addQueryParameter("layer", LAYER).build();
        SingleRequests.fetch(HttpEndpoint.request(layer).delete().build(), LISTING);
    }

    private Request searching() {
        return post("search", Map.of("query", LANDMARK, "limit", 10, "filters", Map.of("layer", LAYER)));
    }

    private Request adding(String content) {
        return post("add", Map.of("content", content, "layer", LAYER));
    }

    private Request post(String what, Object body) {
        return HttpEndpoint.request(memory.newBuilder().addPathSegment(what).build())
                .post(HttpOnce.json(body))
                .build();
    }

    /** A successful search that misses the stored item counts as a failure. */
    private static Reply found(Response response, String body) {
        var read = HttpEndpoint.read(response, body);
        return read.outcome() != Op.Outcome.OK || landmarkIn(body)
                ? read
                : Reply.fail("the search succeeded but did not return the stored item");
    }

    private static boolean landmarkIn(String body) {
        try {
            var items = HttpOnce.JSON.readTree(body).path("items");
            return items.valueStream()
                    .anyMatch(item -> item.path("content").asString("").equals(LANDMARK));
        } catch (JacksonException malformed) {
            return false;
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
