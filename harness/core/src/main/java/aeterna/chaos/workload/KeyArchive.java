package aeterna.chaos.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All of one client's keys from earlier experiments. A search can have millions, so they are in a file. Thread-safe. */
final class KeyArchive implements AutoCloseable {
    static final int SAMPLED_KEYS = 500;

    private static final int SAMPLED_EXPERIMENTS = 4;

    /** @param origin the experiment that wrote it */
    record OldKey(String key, Set<Long> allowed, String origin) {}

    /** The keys of one experiment in the file. */
    private record Segment(String origin, long offset, int bytes) {}

    private final List<Segment> segments = new ArrayList<>();
    private final Random random;

    /** Not a channel, which the interrupt of a slow read-back would close. */
    private final RandomAccessFile file;

    private int size;

    KeyArchive(long seed) {
        random = new Random(seed);
        try {
            var path = Files.createTempFile("chaos-ledger-", "");
            file = new RandomAccessFile(path.toFile(), "rw");
            // An open file needs no name, and without one not even SIGKILL leaves it behind.
            Files.delete(path);
        } catch (IOException failed) {
            throw unusable(failed);
        }
    }

    synchronized void add(String origin, SortedMap<String, Set<Long>> keys) {
        if (keys.isEmpty()) {
            return;
        }
        var lines = new StringBuilder();
        keys.forEach((key, allowed) -> {
            lines.append(key);
            allowed.forEach(value -> lines.append('\t').append(value));
            lines.append('\n');
        });
        var bytes = lines.toString().getBytes(UTF_8);
        try {
            var offset = file.length();
            file.seek(offset);
            file.write(bytes);
            segments.add(new Segment(origin, offset, bytes.length));
        } catch (IOException failed) {
            throw unusable(failed);
        }
        size += keys.size();
    }

    /** The keys of each experiment, which are loaded only when they are asked for. */
    synchronized Iterator<List<OldKey>> all() {
        return List.copyOf(segments).stream().map(this::load).iterator();
    }

    /** A new sample from the first experiment, whose keys have been through every fault and compaction, the latest, and some others. */
    synchronized List<OldKey> sample() {
        var chosen = new ArrayList<>(segments);
        while (chosen.size() > SAMPLED_EXPERIMENTS) {
            chosen.remove(random.nextInt(1, chosen.size() - 1));
        }
        return chosen.stream()
                .flatMap(segment -> spread(load(segment), SAMPLED_KEYS / chosen.size()).stream())
                .toList();
    }

    synchronized int size() {
        return size;
    }

    private synchronized List<OldKey> load(Segment segment) {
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
                .map(fields -> new OldKey(
                        fields[0],
                        Stream.of(fields).skip(1).map(Long::valueOf).collect(Collectors.toUnmodifiableSet()),
                        segment.origin()))
                .toList();
    }

    @Override
    public synchronized void close() {
        try {
            file.close();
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
    private List<OldKey> spread(List<OldKey> keys, int count) {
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
