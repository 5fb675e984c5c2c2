package aeterna.chaos.format;

import aeterna.chaos.format.migration.MigrationModule;
import aeterna.chaos.model.Problem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * An append-only file of records, one JSON object a line. A line counts once its line feed is there; a partial line from a killed writer is
 * ignored, and truncated before the next append. Thread-safe.
 *
 * @param <T> what a line holds: a record, or a sealed interface of records
 */
public final class JsonLines<T> implements LineWriter<T> {
    static final JsonMapper MAPPER = JsonMapper.builder()
            .annotationIntrospector(new SealedTypes())
            .addModule(new MigrationModule())
            .build();

    private static final int CHUNK = 64 * 1024;

    private final ObjectWriter writer;
    /** Not a FileChannel: it closes itself when the writing thread is interrupted, and the interrupt has to be recorded. */
    private final RandomAccessFile disk;

    /** The offset of the next line, which is also the file pointer. */
    private long end;

    private JsonLines(ObjectWriter writer, RandomAccessFile disk, long end) {
        this.writer = writer;
        this.disk = disk;
        this.end = end;
    }

    /** Opens a file for appending. Creates it and its directory if needed. */
    public static <T> JsonLines<T> append(Path file, Class<T> type) {
        try {
            var folder = file.toAbsolutePath().getParent();
            Files.createDirectories(folder);
            var isNew = Files.notExists(file);
            var disk = new RandomAccessFile(file.toFile(), "rw");
            var end = endOfLastLine(disk);
            disk.setLength(end);
            disk.seek(end);
            if (isNew) {
                syncDirectory(folder);
            }
            return new JsonLines<>(MAPPER.writerFor(type), disk, end);
        } catch (IOException unwritable) {
            throw new Problem(
                    "cannot write " + file + ": " + unwritable.getMessage(),
                    "Free some disk space, or make the directory writable.",
                    unwritable);
        }
    }

    /**
     * A complete line of a file: a record, or why it cannot be read.
     *
     * @param value empty when the line is not a valid record
     * @param damage what is wrong with it, and where; empty for a record
     * @param end the position in the file after its line feed
     */
    public record ReadLine<T>(Optional<T> value, Optional<Problem> damage, long end) {}

    /**
     * Reads every complete line.
     *
     * @throws Problem when there is no such file, or a complete line is no record
     */
    public static <T> List<T> read(Path file, Class<T> type) {
        List<T> records = new ArrayList<>();
        eachLine(
                file,
                type,
                line -> records.add(line.value().orElseThrow(() -> line.damage().orElseThrow())));
        return records;
    }

    /**
     * Passes every complete line on, damaged ones included, without holding the file in memory.
     *
     * @throws Problem when there is no such file
     */
    public static <T> void eachLine(Path file, Class<T> type, Consumer<ReadLine<T>> lines) {
        eachLine(file, type, 0, Long.MAX_VALUE, lines);
    }

    /** The same for at most that many lines from a position in the file. Line numbers count from there. */
    public static <T> void eachLine(Path file, Class<T> type, long from, long most, Consumer<ReadLine<T>> lines) {
        var position = from;
        ObjectReader reader = MAPPER.readerFor(type);
        var line = new ByteArrayOutputStream();
        var chunk = new byte[CHUNK];
        var number = 0;
        try (var channel = Files.newByteChannel(file)) {
            var in = Channels.newInputStream(channel.position(from));
            for (var length = in.read(chunk); length >= 0; length = in.read(chunk)) {
                var start = 0;
                for (var end = 0; end < length; end++) {
                    if (chunk[end] == '\n') {
                        line.write(chunk, start, end - start);
                        position += line.size() + 1;
                        lines.accept(parse(reader, line.toByteArray(), file, ++number, position));
                        if (number == most) {
                            return;
                        }
                        line.reset();
                        start = end + 1;
                    }
                }
                line.write(chunk, start, length - start);
            }
        } catch (IOException unreadable) {
            throw new Problem(
                    "cannot read " + file + ": " + unreadable.getMessage(),
                    "Check the path and the file's permissions.",
                    unreadable);
        }
    }

    private static <T> ReadLine<T> parse(ObjectReader reader, byte[] line, Path file, int number, long end) {
        try {
            T value = reader.readValue(line);
            return new ReadLine<>(Optional.of(value), Optional.empty(), end);
        } catch (JacksonException malformed) {
            return new ReadLine<>(Optional.empty(), Optional.of(damage(file, number, malformed)), end);
        }
    }

    private static Problem damage(Path file, int line, JacksonException malformed) {
        return new Problem(
                file + ":" + line + ": invalid record: " + malformed.getOriginalMessage(),
                "The file was changed by another program or written by another version. Move it to another directory.",
                malformed);
    }

    /** Appends a record. It then survives a process crash, but needs {@link #sync} to survive a power loss. */
    @Override
    public synchronized void write(T value) throws IOException {
        var text = writer.writeValueAsBytes(value);
        var line = Arrays.copyOf(text, text.length + 1);
        line[text.length] = '\n';
        try {
            disk.write(line);
            end += line.length;
        } catch (IOException half) {
            disk.setLength(end);
            disk.seek(end);
            throw half;
        }
    }

    /** Flushes all records to the disk. */
    @Override
    public synchronized void sync() throws IOException {
        disk.getFD().sync();
    }

    @Override
    public synchronized void close() {
        try {
            disk.close();
        } catch (IOException unclosable) {
            throw new UncheckedIOException(unclosable);
        }
    }

    private static long endOfLastLine(RandomAccessFile disk) throws IOException {
        for (var end = disk.length(); end > 0; end--) {
            disk.seek(end - 1);
            if (disk.read() == '\n') {
                return end;
            }
        }
        return 0;
    }

    /** A new file is durable only once its directory is synced too. */
    private static void syncDirectory(Path folder) throws IOException {
        try (var channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
