package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/** An HTTP endpoint whose write and read-back requests are templates. It neither retries nor follows redirects. */
@API(status = STABLE)
public final class TemplateEndpoint implements CustomEndpoint, ForwardingEndpoint {
    /** Stands for the written value in paths and bodies. */
    public static final String ID = "${id}";

    private final Implementation delegate;

    /** @param address such as {@code http://127.0.0.1:30800} */
    public TemplateEndpoint(String name, String address, Dialogue dialogue) {
        this(name, address, dialogue, Timeouts.QUESTION);
    }

    /** @param deadline the client's deadline: steady checks wait at least that long for an answer */
    public TemplateEndpoint(String name, String address, Dialogue dialogue, Duration deadline) {
        delegate = ServiceLoader.load(Factory.class, Factory.class.getClassLoader())
                .findFirst()
                .orElseThrow()
                .create(name, address, dialogue, deadline);
    }

    /** The package {@code client.http} provides it as a service, because that package depends on this one. */
    @API(status = INTERNAL)
    public interface Factory {
        Implementation create(String name, String address, Dialogue dialogue, Duration deadline);
    }

    /** Sends the requests. Its only checked exceptions are those of I/O. */
    @API(status = INTERNAL)
    public interface Implementation extends CustomEndpoint {
        @Override
        ClientSession open(Op.Connection connection);

        @Override
        Map<String, Integer> storedKeys(String prefix) throws IOException;

        @Override
        Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency) throws IOException;

        @Override
        boolean has(String key) throws IOException;
    }

    /**
     * The requests of an HTTP client.
     *
     * @param path a path that can always be read
     * @param write empty for a client that only reads
     * @param expected the expected response to a read of the path
     */
    public record Dialogue(String path, Optional<Write> write, Map<String, String> headers, ExpectedAnswer expected) {
        public Dialogue {
            headers = Map.copyOf(headers);
        }

        /** Accepts any 2xx response. */
        public Dialogue(String path, Optional<Write> write, Map<String, String> headers) {
            this(path, write, headers, ExpectedAnswer.SUCCESS);
        }

        /** A copy that expects this response to a read of the path. */
        public Dialogue expecting(ExpectedAnswer answer) {
            return new Dialogue(path, write, headers, answer);
        }
    }

    /**
     * How a value is written, with {@link #ID} in its place. The other placeholders of stack files work too.
     *
     * @param method POST or PUT
     * @param readBack the path whose answer has the value, once it is there
     * @param expected the answer that acknowledges a write
     * @param mentions how often the read-back names the value for each stored copy; 0 to learn that from the first writes
     * @param readBody the body of a read-back by POST; empty for a GET
     */
    public record Write(
            String method,
            String path,
            String body,
            String readBack,
            ExpectedAnswer expected,
            int mentions,
            Optional<String> readBody) {
        /** As {@code mentions}, for a read-back that names a value a varying number of times: copies are not counted. */
        public static final int ANY_MENTIONS = Integer.MAX_VALUE;

        /** A write that is read back by GET. */
        public Write(String method, String path, String body, String readBack, ExpectedAnswer expected, int mentions) {
            this(method, path, body, readBack, expected, mentions, Optional.empty());
        }

        /** A write that any 2xx response acknowledges. */
        public Write(String method, String path, String body, String readBack) {
            this(method, path, body, readBack, ExpectedAnswer.SUCCESS, 0);
        }

        /** A copy that only this response acknowledges. */
        public Write expecting(ExpectedAnswer answer) {
            return new Write(method, path, body, readBack, answer, mentions, readBody);
        }

        /** A copy whose read-back contains the value that often for each stored copy. */
        public Write mentioned(int times) {
            return new Write(method, path, body, readBack, expected, times, readBody);
        }
    }

    @Override
    @API(status = INTERNAL)
    public Endpoint delegate() {
        return delegate;
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        return delegate.open(connection);
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        return delegate.storedKeys(prefix);
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency)
            throws IOException {
        return delegate.storedKeys(prefix, wanted, concurrency);
    }

    @Override
    public Reply ping() {
        return delegate.ping();
    }

    @Override
    @API(status = INTERNAL)
    public boolean has(String key) throws IOException {
        return delegate.has(key);
    }

    @Override
    @API(status = INTERNAL)
    public Reply prove(String written, String neverWritten) {
        return delegate.prove(written, neverWritten);
    }

    @Override
    @API(status = INTERNAL)
    public Reply confirm(String written, String neverWritten) {
        return delegate.confirm(written, neverWritten);
    }

    @Override
    @API(status = INTERNAL)
    public Duration timeout() {
        return delegate.timeout();
    }

    @Override
    @API(status = INTERNAL)
    public Optional<KeyLookup> lookupAt(String address) {
        return delegate.lookupAt(address);
    }

    @Override
    public String toString() {
        return delegate.toString();
    }
}
