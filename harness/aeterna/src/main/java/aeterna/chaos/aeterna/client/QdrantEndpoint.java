package aeterna.chaos.aeterna.client;

import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.RegisterStore;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okhttp3.Response;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A Qdrant endpoint. A write stores a point, and is acknowledged at the write consistency of the collection. A read searches for a point
 * that always exists.
 */
public final class QdrantEndpoint implements Endpoint {
    private static final Duration LISTING = Duration.ofSeconds(20);

    /** Marks the harness's points, except the search target, so that they can be deleted without touching the application's. */
    private static final Map<String, Object> WRITER =
            Map.of("key", "writer", "match", Map.of("value", "aeterna-chaos"));

    private static final String LANDMARK = "the point that every search of the harness looks for";
    private static final int PAGE = 5000;

    /** Refusals from before a write is passed to any replica. Other 4xx, such as 404, may be the answer of one replica among several. */
    private static final Set<Integer> REJECTED = Set.of(401, 403, 413, 422);

    private final String name;
    private final HttpUrl points;
    private final int dimensions;
    private final boolean waits;

    /**
     * @param name as in reports
     * @param address such as {@code http://127.0.0.1:30633}
     * @param collection where points are written; it must be there before the first session opens
     * @param dimensions how long its vectors are
     */
    public QdrantEndpoint(String name, String address, String collection, int dimensions) {
        this(
                name,
                HttpUrl.get(address)
                        .newBuilder()
                        .addPathSegment("collections")
                        .addPathSegment(collection)
                        .addPathSegment("points")
                        .build(),
                dimensions,
                true);
    }

    private QdrantEndpoint(String name, HttpUrl points, int dimensions, boolean waits) {
        this.name = name;
        this.points = points;
        this.dimensions = dimensions;
        this.waits = waits;
    }

    /** A copy whose writes set Qdrant's parameter {@code wait}. Without it, Qdrant acknowledges a write before it is synced or applied. */
    public QdrantEndpoint waiting(boolean wait) {
        return new QdrantEndpoint(name, points, dimensions, wait);
    }

    /** A copy with another name in reports. */
    public QdrantEndpoint named(String other) {
        return new QdrantEndpoint(other, points, dimensions, waits);
    }

    /** Ensures that the search target exists. */
    @Override
    public ClientSession open(Op.Connection connection) throws IOException {
        var durable = waiting(true);
        var made = SingleRequests.send(durable.put(LANDMARK, Map.of("key", LANDMARK)), LISTING, durable::written);
        if (made.outcome() != Op.Outcome.OK) {
            throw new IOException("cannot create the point that reads search for: " + made.error());
        }
        return new HttpSession(
                new HttpOnce(connection),
                key -> put(key, Map.of("key", key, "writer", "aeterna-chaos")),
                this::written,
                this::searching,
                QdrantEndpoint::found);
    }

    /** Only keys that every live replica has, because a later read could miss any other. */
    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        var filter = Map.of("must", List.of(WRITER, Map.of("key", "key", "match", Map.of("text", prefix))));
        var url = points.newBuilder()
                .addPathSegment("scroll")
                .addQueryParameter("consistency", liveReplicas())
                .build();
        var keys = new TreeMap<String, Integer>();
        try (var http = new HttpOnce(Op.Connection.NEW)) {
            Optional<JsonNode> next = Optional.empty();
            do {
                var body = new HashMap<String, Object>(Map.of("limit", PAGE, "filter", filter, "with_payload", true));
                next.ifPresent(offset -> body.put("offset", offset));
                var page = HttpOnce.JSON
                        .readTree(http.fetch(post(url, body), LISTING))
                        .path("result");
                page.path("points").forEach(point -> {
                    var key = point.path("payload").path("key").asString("");
                    if (key.startsWith(prefix)) {
                        // The key determines the id of the point: one that is on two pages is still stored once.
                        keys.put(key, 1);
                    }
                });
                next = Optional.of(page.path("next_page_offset"))
                        .filter(offset -> !offset.isNull() && !offset.isMissingNode());
            } while (next.isPresent());
        }
        return keys;
    }

    /** The read consistency for every live replica. Qdrant refuses {@code all} while one is dead, although that one serves no reads. */
    private String liveReplicas() throws IOException {
        var replicas = new QdrantPeer(points.resolve("/").toString())
                .replicas(points.pathSegments().get(1))
                .all();
        if (replicas.stream().noneMatch(replica -> replica.state().equals("Dead"))) {
            return "all";
        }
        var byShard = replicas.stream()
                .collect(Collectors.groupingBy(
                        QdrantPeer.ShardReplica::shard,
                        Collectors.summingInt(replica -> replica.state().equals("Dead") ? 0 : 1)));
        var consistency = Math.max(1, Collections.min(byShard.values()));
        // One consistency applies to all shards. It would skip a live replica of a shard that has more of them.
        if (consistency < Collections.max(byShard.values())) {
            throw new IOException("not every live replica can be read while the shards have different numbers of them: "
                    + new TreeMap<>(byShard));
        }
        return String.valueOf(consistency);
    }

    @Override
    public String describe(ClientOperation operation) {
        return operation == ClientOperation.WRITE ? "Qdrant upsert" : "Qdrant search";
    }

    @Override
    public Optional<RegisterStore> registers() {
        return Optional.of(new QdrantRegisters(this, points));
    }

    @Override
    public Reply ping() {
        return SingleRequests.ping(searching(), QdrantEndpoint::answered);
    }

    /** Deletes every point that the harness ever wrote here. */
    public void deleteAll() throws IOException {
        SingleRequests.fetch(deleting(Map.of("filter", Map.of("must", List.of(WRITER)))), LISTING);
    }

    Request deleting(Map<String, Object> selector) {
        return post(
                points.newBuilder()
                        .addPathSegment("delete")
                        .addQueryParameter("wait", "true")
                        .build(),
                selector);
    }

    /** The same collection at another host and port. */
    QdrantEndpoint at(String address) {
        return new QdrantEndpoint(
                        name,
                        points.scheme() + "://" + address,
                        points.pathSegments().get(1),
                        dimensions)
                .waiting(waits);
    }

    private Request searching() {
        return post(
                points.newBuilder().addPathSegment("search").build(), Map.of("vector", vector(LANDMARK), "limit", 1));
    }

    Request put(String key, Map<String, Object> payload) {
        var point = Map.of("id", id(key), "vector", vector(key), "payload", payload);
        return new Request.Builder()
                .url(points.newBuilder()
                        .addQueryParameter("wait", String.valueOf(waits))
                        .build())
                .put(HttpOnce.json(Map.of("points", List.of(point))))
                .build();
    }

    static Request post(HttpUrl url, Object body) {
        return new Request.Builder().url(url).post(HttpOnce.json(body)).build();
    }

    /** Qdrant ids must be numbers or UUIDs. The same key always maps to the same id. */
    static String id(String key) {
        return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** A deterministic vector for each key. Four digits keep requests small. */
    private List<Double> vector(String key) {
        var place = new SplittableRandom(
                UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits());
        return IntStream.range(0, dimensions)
                .mapToObj(i -> Math.round(place.nextDouble(-1, 1) * 10_000) / 10_000.0)
                .toList();
    }

    /** What an answer to a write means. A failed one may have reached some of the replicas all the same. */
    Reply written(Response response, String body) {
        var accepted = waits ? Set.of("completed") : Set.of("completed", "acknowledged");
        var error = HttpOnce.said(response.code(), body);
        return switch (response.code() / 100) {
            case 2 ->
                accepted.contains(result(body).path("status").asString(""))
                        ? Reply.ok(instance(response), 0)
                        : Reply.unknown("not completed: " + error);
            case 4 -> REJECTED.contains(response.code()) ? Reply.fail(error) : Reply.unknown(error);
            default -> Reply.unknown(error);
        };
    }

    private static Reply answered(Response response, String body) {
        return response.code() == 200
                ? Reply.ok(instance(response), 0)
                : Reply.fail(HttpOnce.said(response.code(), body));
    }

    /** A successful search that misses the stored item counts as a failure. */
    private static Reply found(Response response, String body) {
        var answered = answered(response, body);
        return answered.outcome() != Op.Outcome.OK
                        || id(LANDMARK).equals(result(body).path(0).path("id").asString(""))
                ? answered
                : Reply.fail("the search succeeded but did not return the stored item");
    }

    private static JsonNode result(String body) {
        try {
            return HttpOnce.JSON.readTree(body).path("result");
        } catch (JacksonException malformed) {
            return HttpOnce.JSON.missingNode();
        }
    }

    /** The offline flavour says which pod answered; Qdrant itself does not. */
    private static String instance(Response response) {
        return response.header("X-Served-By", "");
    }

    @Override
    public String toString() {
        return name;
    }
}
