package aeterna.chaos.client.http;

import aeterna.chaos.client.LocalPorts;
import aeterna.chaos.client.UnconnectedSockets;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.SocketChannel;

/** Creates the sockets of an HTTP client, and notes their ports. */
final class HttpSockets extends UnconnectedSockets {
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
}
