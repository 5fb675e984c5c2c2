package aeterna.chaos.cluster.docker.testbed;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import javax.net.SocketFactory;
import org.apache.commons.lang3.function.FailableConsumer;

/** Creates sockets that ignore the address they connect to. The other end of each is passed to a carrier. */
final class TunnelSockets extends SocketFactory {
    private final FailableConsumer<Socket, IOException> carrier;

    /** @param carrier starts to forward a socket's data, and closes it when the tunnel ends */
    TunnelSockets(FailableConsumer<Socket, IOException> carrier) {
        this.carrier = carrier;
    }

    @Override
    public Socket createSocket() {
        return new Socket(Proxy.NO_PROXY) {
            @Override
            public void connect(SocketAddress ignored, int timeout) throws IOException {
                try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                    super.connect(server.getLocalSocketAddress(), timeout);
                    carrier.accept(server.accept());
                }
            }
        };
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        var socket = createSocket();
        socket.connect(new InetSocketAddress(host, port));
        return socket;
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return createSocket(host, port);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return createSocket(InetAddress.getLoopbackAddress(), port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return createSocket(host, port);
    }
}
