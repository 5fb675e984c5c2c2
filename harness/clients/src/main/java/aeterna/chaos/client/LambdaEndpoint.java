package aeterna.chaos.client;

import aeterna.chaos.model.CredentialForms;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The endpoint of {@link Endpoint#of}. Thread-safe. */
final class LambdaEndpoint implements Endpoint, ClientSession {
    private static final String CAVEAT = "does not test new connections, duplicates or unacknowledged writes";
    private static final int LONGEST_ERROR = 200;

    private final String name;
    private final RecordWriter writer;
    private final RecordReader reader;
    private final SavedValues ids = new SavedValues();
    private final Set<String> found = ConcurrentHashMap.newKeySet();
    private final String testKey =
            CustomEndpoint.KEY_PREFIX + UUID.randomUUID().toString().substring(0, 8) + "-selftest-00000000";
    private boolean proven;

    LambdaEndpoint(String name, RecordWriter writer, RecordReader reader) {
        this.name = name;
        this.writer = writer;
        this.reader = reader;
    }

    /** Shows first that the read tells a written key from others, or else a mistake in it would be blamed on the stack. */
    @Override
    public synchronized ClientSession open(Op.Connection connection) throws IOException {
        if (!proven) {
            if (ids.of(testKey).isEmpty()) {
                store(testKey);
            }
            if (!stored(testKey)) {
                throw new IOException("its read does not return text that contains the written key");
            }
            var id = ids.of(testKey).orElseThrow();
            var unwritten = KeyLookup.neverWritten(testKey);
            if (id.contains(testKey)
                    && call(() -> reader.read(id.replace(testKey, unwritten)))
                            .orElse("")
                            .contains(unwritten)) {
                throw new IOException("its read returns a key that was never written");
            }
            proven = true;
        }
        return this;
    }

    private void store(String key) throws IOException {
        ids.put(key, call(() -> writer.write(key)).toString());
    }

    private Optional<String> fetch(String key) throws IOException {
        var id = ids.of(key).orElseThrow(() -> new IOException("the id of " + key + " is not known"));
        return call(() -> reader.read(id));
    }

    private boolean stored(String key) throws IOException {
        return fetch(key).orElse("").contains(key);
    }

    @Override
    public Reply write(String key, Duration within) {
        try {
            store(key);
            return Reply.ok("", 0);
        } catch (IOException failed) {
            return Reply.unknown(failed.getMessage());
        }
    }

    @Override
    public Reply read(Duration within) {
        var reply = readStored(testKey);
        return reply.readResult() == Op.ReadResult.ABSENT ? Reply.fail("a written record was not found") : reply;
    }

    @Override
    public Reply readKey(String key, Duration within) {
        return ids.of(key).isPresent() ? readStored(key) : read(within);
    }

    private Reply readStored(String key) {
        try {
            var text = fetch(key);
            if (text.isEmpty() || text.get().contains(key)) {
                return Reply.found(text.isPresent());
            }
            var other = Placeholder.ANY_ID.matcher(text.get());
            return other.find()
                    ? Reply.wrong("the record of " + other.group())
                    : Reply.fail("the record does not contain its key");
        } catch (IOException failed) {
            return Reply.fail(failed.getMessage());
        }
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        return storedKeys(prefix, key -> true, ParallelReads.DEFAULT_CONCURRENCY);
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency)
            throws IOException {
        var keys = ids.keys(prefix);
        ParallelReads.each(
                keys.stream()
                        .filter(key -> wanted.test(key) && !found.contains(key))
                        .toList(),
                concurrency,
                key -> {
                    if (stored(key)) {
                        found.add(key);
                    }
                });
        return keys.stream().filter(found::contains).collect(Collectors.toMap(key -> key, key -> 1));
    }

    @Override
    public Optional<KeyLookup> lookup() {
        return Optional.of(keys -> ParallelReads.find(keys, Map.of(), this::stored));
    }

    @Override
    public Optional<SavedValues> savedValues() {
        return Optional.of(ids);
    }

    @Override
    public void forget(String prefix) {
        found.removeIf(key -> key.startsWith(prefix));
    }

    @Override
    public EndpointTraits traits() {
        return new EndpointTraits(EndpointTraits.DEFAULT.maxInFlight(), false, CAVEAT);
    }

    @Override
    public Reply ping() {
        try {
            return open(Op.Connection.NEW).read(Timeouts.QUESTION);
        } catch (IOException failed) {
            return Reply.fail(failed.getMessage());
        }
    }

    /** Libraries such as REST-assured report an unexpected response with an AssertionError. */
    private static <T> T call(Callable<T> request) throws IOException {
        try {
            return Objects.requireNonNull(request.call(), "the function returned null");
        } catch (Exception | AssertionError | LinkageError failed) {
            if (failed instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            var error = CredentialForms.mask(failed.getClass().getSimpleName() + ": " + failed.getMessage());
            throw new IOException(Words.shortened(error, LONGEST_ERROR));
        }
    }

    /** The connections belong to the user's code. */
    @Override
    public void close() {}

    @Override
    public String toString() {
        return name;
    }
}
