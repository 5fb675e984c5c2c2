package aeterna.chaos.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;

/**
 * Counts the bytes of one response or message while it arrives, and refuses more than {@link #LIMIT}. Hundreds of requests can be in
 * flight, so all large responses also share a part of the heap. When that is taken, one of them continues and the others wait.
 */
public final class ResponseMemory implements AutoCloseable {
    /** After decompression. It is several times a large script bundle or an unpaginated list. */
    public static final int LIMIT = 32 << 20;
    /** For what is always small: a server's error page, or the reply to one of the harness's own commands. */
    public static final int SMALL_LIMIT = 1 << 20;

    /** Memory is reserved in blocks. The first one is free, so most responses never wait. */
    private static final int BLOCK = 64 << 10;
    // Static, because all clients of a process have one heap. Text and parsed JSON take a multiple of the bytes.
    private static final Semaphore BLOCKS =
            new Semaphore((int) Math.min(1 << 20, Runtime.getRuntime().maxMemory() / 16 / BLOCK));
    private static final Semaphore OVERDRAFT = new Semaphore(1, true);

    private final int limit;
    private final Duration wait;
    private long bytes;
    private int blocks;
    private boolean overdrawn;

    /** A response that the client does not read to its end. */
    public static final class TooLarge extends IOException {
        private static final long serialVersionUID = 1L;

        public TooLarge(int limit) {
            super("the response is larger than the limit of " + (limit >> 20) + " MiB");
        }
    }

    /** Waits for memory for only a part of the deadline, so that the response that gets it can still be read in time. */
    public ResponseMemory(int limit, Duration deadline) {
        this.limit = limit;
        wait = deadline.dividedBy(4);
    }

    /** Reads a whole body, and passes it on while its memory is still reserved. */
    public static <T> T read(Response response, Duration deadline, Function<Buffer, T> use) throws IOException {
        var limit = response.code() >= 500 ? SMALL_LIMIT : LIMIT;
        try (var memory = new ResponseMemory(limit, deadline)) {
            var body = new Buffer();
            var source = response.body().source();
            for (var count = source.read(body, BLOCK); count >= 0; count = source.read(body, BLOCK)) {
                memory.add(count);
            }
            return use.apply(body);
        }
    }

    /** The same for a text in the response's charset. */
    public static <T> T readText(Response response, Duration deadline, Function<String, T> use) throws IOException {
        var type = response.body().contentType();
        return read(response, deadline, body -> {
            try {
                return use.apply(ResponseBody.create(body, type, body.size()).string());
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
        });
    }

    /** Counts bytes that have arrived. Only the reading thread may call it. */
    public void add(long count) throws IOException {
        bytes += count;
        if (bytes > limit) {
            throw new TooLarge(limit);
        }
        while (!overdrawn && bytes > (blocks + 1L) * BLOCK) {
            if (BLOCKS.tryAcquire()) {
                blocks++;
            } else {
                overdraw();
            }
        }
    }

    private void overdraw() throws IOException {
        try {
            overdrawn = OVERDRAFT.tryAcquire(wait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        if (!overdrawn) {
            throw new InterruptedIOException("too many large responses arrive at once. They may be over the limit of "
                    + (LIMIT >> 20) + " MiB. If they are not, raise 'every' or the heap");
        }
    }

    /** Frees the memory. It can then count the next message. */
    @Override
    public void close() {
        BLOCKS.release(blocks);
        OVERDRAFT.release(overdrawn ? 1 : 0);
        bytes = 0;
        blocks = 0;
        overdrawn = false;
    }
}
