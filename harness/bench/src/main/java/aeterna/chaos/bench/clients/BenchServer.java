package aeterna.chaos.bench.clients;

import java.util.List;
import org.apiguardian.api.API;

/**
 * A single server, and the client that is measured against it.
 *
 * @param image the name of an offline image
 * @param ports the first is the client's; the server may advertise any
 * @param client its keys in a stack file
 * @param script starts the server; the password of the user {@code bench} is in {@code $PASSWORD}
 * @param rate operations a second
 */
public record BenchServer(String name, String image, List<Integer> ports, String client, String script, int rate) {
    BenchServer(String name, String image, List<Integer> ports, String client, String script) {
        this(name, image, ports, client, script, ClientThroughput.RATE);
    }

    /** An echo and a ticker on Uvicorn, which OPAL's image has. */
    private static final String STREAMS = """
    exec python3 - <<'END'
    import asyncio, uvicorn
    async def app(scope, receive, send):
        await receive()
        if scope["type"] == "websocket":
            await send({"type": "websocket.accept"})
            while text := (await receive()).get("text"):
                await send({"type": "websocket.send", "text": text})
            return
        await send({"type": "http.response.start", "status": 200, "headers": [(b"content-type", b"text/event-stream")]})
        gone = asyncio.ensure_future(receive())
        while not gone.done():
            await send({"type": "http.response.body", "body": b"data: tick\\n\\n", "more_body": True})
            await asyncio.sleep(0.001)
    uvicorn.run(app, host="0.0.0.0", port=8080, loop="asyncio", lifespan="off", log_level="warning")
    END
    """;

    /** An API that assigns ids, and whose tokens expire after 10 s. It speaks HTTP itself, because a framework would need most of a CPU. */
    private static final String API = """
            exec python3 - <<'END'
            import asyncio, re, secrets, time
            items, tokens = [], {}
            def answer(path, token, body):
                if path == b"/login":
                    token = secrets.token_hex().encode()
                    tokens[token] = time.monotonic() + 10
                    return 200, b'{"token": "%s", "expires_in": 10}' % token
                if not token or tokens.get(token[1], 0) < time.monotonic():
                    return 401, b"{}"
                if body:
                    items.append(body)
                    return 201, b'{"id": %d}' % len(items)
                return 200, items[int(path[1:]) - 1] if path[1:] else b"{}"
            async def serve(reader, writer):
                try:
                    while head := await reader.readuntil(b"\\r\\n\\r\\n"):
                        length = re.search(b"Content-Length: ([0-9]+)", head)
                        body = await reader.readexactly(int(length[1])) if length else b""
                        status, text = answer(head.split()[1], re.search(b"Bearer ([0-9a-f]+)", head), body)
                        writer.write(b"HTTP/1.1 %d -\\r\\nContent-Length: %d\\r\\n\\r\\n%s" % (status, len(text), text))
                except (EOFError, OSError):
                    writer.close()
            async def main():
                await (await asyncio.start_server(serve, "0.0.0.0", 8080, backlog=1024)).serve_forever()
            asyncio.run(main())
            END
            """;

    public static final List<BenchServer> ALL = List.of(
            new BenchServer("http", "opal", List.of(8080), """
    http: api, login: {post: bench, to: /login, save: {token: $.token}}, headers: {Authorization: 'Bearer ${token}'},
    write: {post: '{"title": "${id}", "done": false}', save: {item: $.id}}, read: '/${item}'
    """, API, 2 * ClientThroughput.RATE),
            new BenchServer("mysql", "mariadb", List.of(3306), "mysql: db/bench, secret: login", """
    mariadb-install-db --user=mysql --datadir=/var/lib/mysql --skip-test-db
    printf '%s;\\n' 'CREATE DATABASE bench' "GRANT ALL ON bench.* TO bench IDENTIFIED BY '$PASSWORD'" >/run/init.sql
    exec mariadbd --user=mysql --datadir=/var/lib/mysql --skip-name-resolve --init-file=/run/init.sql
    """),
            new BenchServer("mongodb", "mongodb", List.of(27_017), "mongodb: db/bench", """
    until mongosh --quiet --eval 'db.adminCommand({"replSetInitiate": {}})'; do sleep 1; done &
    exec mongod --bind_ip_all --quiet --replSet bench
    """),
            new BenchServer("kafka", "kafka", List.of(9092), "kafka: 'kafka:9092'", "exec /etc/kafka/docker/run"),
            new BenchServer("amqp", "rabbitmq", List.of(5672), "amqp: rabbitmq", "exec rabbitmq-server"),
            new BenchServer(
                    "redis-sentinel", "redis-server", List.of(26_379, 6379), "redis: sentinel, sentinel: main", """
    redis-server --protected-mode no &
    echo 'sentinel monitor main 127.0.0.1 6379 1' >sentinel.conf
    exec redis-server sentinel.conf --sentinel
    """),
            new BenchServer("redis-cluster", "redis-server", List.of(6379), "redis: redis, cluster: true", """
    until redis-cli cluster addslotsrange 0 16383; do sleep 1; done &
    exec redis-server --protected-mode no --cluster-enabled yes
    """),
            new BenchServer(
                    "websocket", "opal", List.of(8080), "websocket: feed, send: '${id}', expect: '${id}'", STREAMS),
            new BenchServer("sse", "opal", List.of(8080), "sse: feed, expect: tick", STREAMS));
}
