package aeterna.chaos.client.protocol;

import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.grpc.GrpcProtocol;
import aeterna.chaos.client.http.HttpProtocol;
import aeterna.chaos.client.postgres.PostgresProtocol;
import aeterna.chaos.client.redis.RedisProtocol;
import aeterna.chaos.client.stream.SseProtocol;
import aeterna.chaos.client.stream.WebSocketProtocol;
import aeterna.chaos.client.tcp.TcpProtocol;
import java.util.List;

/** The protocols that the harness and the probe image contain. */
public final class BuiltInProtocols {
    public static final List<ClientProtocol> ALL = List.of(
            new HttpProtocol(false),
            new HttpProtocol(true),
            new GrpcProtocol(),
            new PostgresProtocol(),
            new RedisProtocol(),
            new TcpProtocol(),
            new WebSocketProtocol(),
            new SseProtocol());

    private BuiltInProtocols() {}

    /** Whether the protocol is built in or in the drivers module, and therefore in the probe image. */
    public static boolean shipped(ClientProtocol protocol) {
        return ALL.contains(protocol) || protocol.getClass().getName().startsWith("aeterna.chaos.driver.");
    }

    /** The protocol with that name, which must exist. */
    public static ClientProtocol named(String name) {
        return ALL.stream()
                .filter(protocol -> protocol.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + name + "' is not a built-in protocol"));
    }
}
