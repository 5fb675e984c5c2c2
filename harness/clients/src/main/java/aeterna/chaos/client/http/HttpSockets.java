package aeterna.chaos.client.http;

import aeterna.chaos.client.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import javax.net.SocketFactory;

/** Creates the sockets for OkHttp, which connects them itself. */
final class HttpSockets extends SocketFactory {
    private final LocalPorts ports;
    private final boolean withChannels;

    HttpSockets(LocalPorts ports, boolean withChannels) {
        this.ports = ports;
        this.withChannels = withChannels;
    }

    @Override
    public Socket createSocket() throws IOException {
        return ports.opening(withChannels ? SocketChannel.open().socket() : new Socket());
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }
}
