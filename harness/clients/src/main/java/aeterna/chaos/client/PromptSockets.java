package aeterna.chaos.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.SocketFactory;

/**
 * Creates the TCP sockets beneath TLS connections. When Java closes a TLS connection, it waits for the peer for as long as the read
 * timeout, so a request to a dead server would stay in flight for twice its deadline. These sockets stop waiting once their output is
 * closed. Public because the PostgreSQL driver creates it by name.
 */
public final class PromptSockets extends SocketFactory {
    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public void shutdownOutput() throws IOException {
                setSoTimeout(1);
                super.shutdownOutput();
            }
        };
    }

    /** @param local null for any address */
    Socket connect(InetSocketAddress server, InetSocketAddress local, int connectMillis, int readMillis)
            throws IOException {
        var socket = createSocket();
        try {
            if (local != null) {
                socket.bind(local);
            }
            socket.connect(server, connectMillis);
            socket.setSoTimeout(readMillis);
            return socket;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return connect(new InetSocketAddress(host, port), null, 0, 0);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return createSocket(InetAddress.getByName(host), port, local, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return connect(new InetSocketAddress(host, port), null, 0, 0);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return connect(new InetSocketAddress(host, port), new InetSocketAddress(local, localPort), 0, 0);
    }
}
