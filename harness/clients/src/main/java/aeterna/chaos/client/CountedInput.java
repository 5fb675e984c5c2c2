package aeterna.chaos.client;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Counts what a library reads, so that a limit ends the reading. The probe image has no library with such a stream. */
public final class CountedInput extends FilterInputStream {
    private final ResponseMemory memory;

    public CountedInput(InputStream input, ResponseMemory memory) {
        super(input);
        this.memory = memory;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        var count = in.read(buffer, offset, length);
        memory.add(Math.max(0, count));
        return count;
    }
}
