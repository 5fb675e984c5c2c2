package aeterna.chaos.driver.mongodb;

import aeterna.chaos.driver.LoopbackServer;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import javax.net.ssl.SSLSocketFactory;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.DocumentCodec;

/** A standalone server that speaks the wire protocol. Tests give it other roles through {@link #replies}. */
final class FakeMongo {
    private static final int OP_REPLY = 1;
    private static final int OP_QUERY = 2004;
    private static final int OP_MSG = 2013;

    final NavigableSet<String> keys = new ConcurrentSkipListSet<>();

    /** The latest command of each name. */
    final Map<String, Document> commands = new ConcurrentHashMap<>();

    /** JSON that overrides fields of the reply to a command. */
    final Map<String, String> replies = new ConcurrentHashMap<>();

    /** Like {@link #replies}, but each is used once. */
    final Map<String, String> nextReplies = new ConcurrentHashMap<>();

    volatile SSLSocketFactory tls;
    final LoopbackServer server = new LoopbackServer(this::serve);

    private void serve(Socket plain) throws IOException, InterruptedException {
        var socket = tls == null ? plain : tls.createSocket(plain, InputStream.nullInputStream(), true);
        while (true) {
            var header = LoopbackServer.read(socket, 16);
            var body = LoopbackServer.read(socket, header.getInt(0) - 16);
            var legacy = header.getInt(12) == OP_QUERY;
            var command = document(body.position(legacy ? 12 + "admin.$cmd\0".length() : 5));
            if (command.containsKey("insert")) {
                var inserted = body.hasRemaining()
                        ? document(body.position(body.position() + 5 + "documents\0".length()))
                        : command.getList("documents", Document.class).get(0);
                keys.add(inserted.getString("_id"));
            }
            var reply = new RawBsonDocument(answer(command), new DocumentCodec())
                    .getByteBuffer()
                    .asNIO();
            var start = legacy ? 36 : 21;
            var bytes = new byte[start + reply.remaining()];
            var message = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
            message.putInt(bytes.length).putInt(0).putInt(header.getInt(4)).putInt(legacy ? OP_REPLY : OP_MSG);
            if (legacy) {
                message.putInt(32, 1);
            }
            message.position(start).put(reply);
            // The driver's pool counts a connection's age in whole milliseconds.
            Timekeeper.system().pause(Duration.ofMillis(3));
            socket.getOutputStream().write(bytes);
        }
    }

    private static Document document(ByteBuffer body) {
        var bytes = new byte[body.getInt(body.position())];
        body.get(bytes);
        return new RawBsonDocument(bytes).decode(new DocumentCodec());
    }

    private Document answer(Document command) {
        var name = command.keySet().iterator().next().replaceAll("(?i)ismaster", "hello");
        commands.put(name, command);
        var reply = switch (name) {
            case "hello" -> Document.parse("{ismaster: true, maxWireVersion: 25, logicalSessionTimeoutMinutes: 30}");
            case "explain" -> Document.parse("{serverInfo: {host: 'db-0'}}");
            case "listCollections" ->
                Document.parse("{cursor: {id: {$numberLong: '0'}, ns: 'shop.c', firstBatch: [%s]}}"
                        .formatted(keys.isEmpty() ? "" : "{name: 'chaos_write'}"));
            case "find" -> find(command);
            default -> Document.parse("{n: 1, nModified: 1}");
        };
        reply.putIfAbsent("ok", 1);
        reply.putAll(
                Document.parse(Objects.requireNonNullElse(nextReplies.remove(name), replies.getOrDefault(name, "{}"))));
        return reply;
    }

    private Document find(Document command) {
        if (!replies.containsKey("hello") && command.toJson().contains("linearizable")) {
            return Document.parse("{ok: 0, code: 123}");
        }
        var found = keys.stream()
                .filter(key -> matches(key, command.get("filter", Document.class)))
                .limit(command.getInteger("limit"))
                .map(key -> new Document("_id", key).append("value", 1L))
                .toList();
        return new Document(
                "cursor", new Document("id", 0L).append("ns", "shop.c").append("firstBatch", found));
    }

    private static boolean matches(String key, Object filter) {
        if (!(filter instanceof Document conditions)) {
            return key.equals(filter);
        }
        return conditions.keySet().stream().allMatch(operator -> switch (operator) {
            case "$and" -> conditions.getList(operator, Document.class).stream().allMatch(part -> matches(key, part));
            case "$in" -> conditions.getList(operator, String.class).contains(key);
            case "$gte" -> key.compareTo(conditions.getString(operator)) >= 0;
            case "$gt" -> key.compareTo(conditions.getString(operator)) > 0;
            case "$lt" -> key.compareTo(conditions.getString(operator)) < 0;
            default -> matches(key, conditions.get("_id"));
        });
    }
}
