package aeterna.chaos.client.stream;

import aeterna.chaos.client.CountedInput;
import aeterna.chaos.client.ResponseMemory;
import aeterna.chaos.client.UnconnectedSockets;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/** Counts what a WebSocket receives, because OkHttp collects a message of any size. */
final class CountingSockets extends UnconnectedSockets {
    private final ResponseMemory memory;

    CountingSockets(ResponseMemory memory) {
        this.memory = memory;
    }

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public InputStream getInputStream() throws IOException {
                return new CountedInput(super.getInputStream(), memory);
            }
        };
    }
}
