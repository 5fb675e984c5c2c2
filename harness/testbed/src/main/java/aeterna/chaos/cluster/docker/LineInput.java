package aeterna.chaos.cluster.docker;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The standard input of a container's process: any thread adds lines, and the Docker client reads them. */
public final class LineInput extends InputStream {
    private static final byte[] END = new byte[0];

    private final BlockingQueue<byte[]> lines = new LinkedBlockingQueue<>();
    private byte[] line = {};
    private int at;

    public void add(String text) {
        lines.add((text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    public void end() {
        lines.add(END);
    }

    @Override
    public int read() {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        try {
            while (at == line.length) {
                line = lines.take();
                at = 0;
                if (line.length == 0) {
                    lines.add(END);
                    return -1;
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return -1;
        }
        var count = Math.min(length, line.length - at);
        System.arraycopy(line, at, into, offset, count);
        at += count;
        return count;
    }
}
