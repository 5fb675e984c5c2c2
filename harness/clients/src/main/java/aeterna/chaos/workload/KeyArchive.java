package aeterna.chaos.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All of one client's keys from earlier experiments. A search can have millions, so they are in a file. Thread-safe. */
final class KeyArchive {
    /** Few enough for a slow service to answer at once. */
    static final int SMALL_SAMPLE = 32;

    static final int LARGE_SAMPLE = 500;

    private static final int SAMPLED_EXPERIMENTS = 4;

    /** The keys of one experiment in the file. */
    private record Segment(String origin, long offset, int bytes, int keys, long newest) {}

    private final List<Segment> segments = new ArrayList<>();
    private final Random random;

    /** Not a channel, which the interrupt of a slow read-back would close. Null while there are no keys. */
    private RandomAccessFile file;

    private List<LedgerKey> reserved = List.of();
    private int nextSegment;
    private boolean unwatched;
    private String partialSince = "";

    KeyArchive(long seed) {
        random = new Random(seed);
    }

    synchronized void add(String origin, List<LedgerKey> keys) {
        if (keys.isEmpty()) {
            return;
        }
        var lines = new StringBuilder();
        keys.forEach(key -> {
            lines.append(key.key()).append('\t').append(key.acknowledged());
            lines.append('\t').append(URLEncoder.encode(key.saved(), UTF_8));
            key.allowed().forEach(value -> lines.append('\t').append(value));
            lines.append('\n');
        });
        var bytes = lines.toString().getBytes(UTF_8);
        try {
            if (file == null) {
                var path = Files.createTempFile("chaos-ledger-", "");
                file = new RandomAccessFile(path.toFile(), "rw");
                // An open file needs no name, and without one not even SIGKILL leaves it behind.
                Files.delete(path);
            }
            var offset = file.length();
            file.seek(offset);
            file.write(bytes);
            segments.add(new Segment(
                    origin,
                    offset,
                    bytes.length,
                    keys.size(),
                    keys.stream().mapToLong(LedgerKey::acknowledged).max().orElseThrow()));
        } catch (IOException failed) {
            throw unusable(failed);
        }
    }

    /**
     * Every key once, in batches that are loaded only when they are asked for. Two samples come first. The experiments follow from where
     * the last reading stopped, so that short checks together cover all of them.
     *
     * @param recent keys that are not archived yet
     */
    synchronized Iterator<List<LedgerKey>> inReadingOrder(List<LedgerKey> recent) {
        var all = List.copyOf(segments);
        var first = nextSegment;
        var sampled = new HashSet<String>();
        Stream<Supplier<List<LedgerKey>>> samples = Stream.of(
                () -> recent.isEmpty() && !reserved.isEmpty() ? reserved : sample(2, SMALL_SAMPLE, recent),
                () -> sample(SAMPLED_EXPERIMENTS, LARGE_SAMPLE, recent));
        var rest = IntStream.range(-1, all.size())
                .mapToObj(step -> step < 0 ? shuffled(recent) : sweep(all, (first + step) % all.size()));
        return Stream.concat(
                        samples.map(sample -> sample.get().stream()
                                .filter(key -> sampled.add(key.key()))
                                .toList()),
                        rest.map(keys -> keys.stream()
                                .filter(key -> !sampled.contains(key.key()))
                                .toList()))
                .iterator();
    }

    /** A small sample for the clients to read. The next check reads it first, so it tells a loss from an outage for each of its keys. */
    synchronized List<LedgerKey> reserveSample() {
        reserved = sample(2, SMALL_SAMPLE, List.of());
        return reserved;
    }

    /** A new sample from the first experiment, whose keys have been through every fault and compaction, the latest, and some others. */
    private synchronized List<LedgerKey> sample(int experiments, int count, List<LedgerKey> recent) {
        var chosen = new ArrayList<>(segments);
        while (chosen.size() > experiments) {
            chosen.remove(random.nextInt(1, chosen.size() - 1));
        }
        var groups = Stream.concat(chosen.stream().map(this::load), Stream.of(recent))
                .filter(keys -> !keys.isEmpty())
                .toList();
        return shuffled(groups.stream()
                .flatMap(keys -> spread(keys, count / groups.size()).stream())
                .toList());
    }

    private synchronized List<LedgerKey> sweep(List<Segment> all, int index) {
        nextSegment = index + 1;
        return shuffled(load(all.get(index)));
    }

    /** A check that ends within a batch has then read a random part of it. */
    private List<LedgerKey> shuffled(List<LedgerKey> keys) {
        var copy = new ArrayList<>(keys);
        Collections.shuffle(copy, random);
        return copy;
    }

    synchronized int size() {
        return segments.stream().mapToInt(Segment::keys).sum();
    }

    /** Whether the latest experiment ran without this client, so that nothing checked its keys. */
    synchronized boolean unwatched() {
        return unwatched;
    }

    synchronized void unwatched(boolean absent) {
        unwatched = absent;
    }

    /** The first experiment since which no check has read every key; empty if the latest check did. */
    synchronized String partialSince() {
        return partialSince;
    }

    synchronized void checkedAfter(String experiment, boolean completely) {
        if (completely || partialSince.isEmpty()) {
            partialSince = completely ? "" : experiment;
        }
    }

    /** Forgets the experiments whose newest key has expired, by the time of its acknowledgement. */
    synchronized void expire(LongPredicate expired) {
        segments.removeIf(segment -> expired.test(segment.newest()));
    }

    /** Forgets the keys that were acknowledged at that moment or later, except the given ones. */
    synchronized void forgetSince(long moment, Set<String> except) {
        for (var segment : List.copyOf(segments)) {
            if (segment.newest() >= moment) {
                segments.remove(segment);
                add(
                        segment.origin(),
                        load(segment).stream()
                                .filter(key -> key.acknowledged() < moment || except.contains(key.key()))
                                .toList());
            }
        }
        reserved = List.of();
    }

    private synchronized List<LedgerKey> load(Segment segment) {
        var bytes = new byte[segment.bytes()];
        try {
            file.seek(segment.offset());
            file.readFully(bytes);
        } catch (IOException failed) {
            throw unusable(failed);
        }
        return new String(bytes, UTF_8)
                .lines()
                .map(line -> line.split("\t", -1))
                .map(fields -> new LedgerKey(
                        fields[0],
                        Stream.of(fields).skip(3).map(Long::valueOf).collect(Collectors.toUnmodifiableSet()),
                        Long.parseLong(fields[1]),
                        segment.origin(),
                        URLDecoder.decode(fields[2], UTF_8)))
                .toList();
    }

    /** Forgets all keys, and frees the file. */
    synchronized void clear() {
        segments.clear();
        reserved = List.of();
        partialSince = "";
        try {
            if (file != null) {
                file.close();
                file = null;
            }
        } catch (IOException failed) {
            throw unusable(failed);
        }
    }

    private static Problem unusable(IOException failed) {
        return new Problem(
                "the keys of earlier experiments cannot be stored: " + Words.of(failed),
                "Check that " + System.getProperty("java.io.tmpdir") + " is writable and has free space.",
                failed);
    }

    /** One key from each equal slice, because stores lose runs of writes. The last key is the likeliest not to be on disk yet. */
    private List<LedgerKey> spread(List<LedgerKey> keys, int count) {
        long size = keys.size();
        return size <= count
                ? keys
                : IntStream.range(0, count)
                        .map(slice -> (int)
                                (slice == count - 1
                                        ? size - 1
                                        : random.nextLong(slice * size / count, (slice + 1) * size / count)))
                        .mapToObj(keys::get)
                        .toList();
    }
}
