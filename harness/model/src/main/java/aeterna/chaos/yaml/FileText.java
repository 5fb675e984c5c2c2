package aeterna.chaos.yaml;

import aeterna.chaos.model.Problem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Reads a user's text file. */
public final class FileText {
    /** About 100,000 typical objects. */
    private static final int MOST_LINES = 2_000_000;

    private static final int MOST_BYTES = 64 << 20;
    private static final String SPLIT = "Split it into several files.";

    private FileText() {}

    /** Decodes UTF-8, or UTF-16 with a byte order mark, as some Windows editors write. */
    public static String of(Path file) {
        try (var stream = Files.newInputStream(file)) {
            return of(file.toString(), stream);
        } catch (NoSuchFileException missing) {
            throw new Problem(file + " does not exist", "Check the path.", missing);
        } catch (IOException unreadable) {
            throw new Problem(
                    file + " cannot be read: " + unreadable.getMessage(),
                    "It must be a readable UTF-8 text file.",
                    unreadable);
        }
    }

    /** Decodes a stream in the same way. */
    public static String of(String name, InputStream stream) throws IOException {
        var bytes = limited(name, stream);
        try (var reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
            var text = new StringWriter();
            reader.transferTo(text);
            return text.toString();
        } catch (CharacterCodingException malformed) {
            throw Malformed.bytes(name, bytes, malformed);
        }
    }

    /** All bytes of a stream, unless it is too large to parse. */
    public static byte[] limited(String name, InputStream stream) throws IOException {
        var bytes = stream.readNBytes(MOST_BYTES + 1);
        if (bytes.length > MOST_BYTES) {
            throw new Problem(name + " is larger than " + (MOST_BYTES >> 20) + " MiB", SPLIT);
        }
        if (IntStream.range(0, bytes.length).filter(i -> bytes[i] == '\n').count() > MOST_LINES) {
            throw new Problem(name + " has more than " + MOST_LINES + " lines", SPLIT);
        }
        return bytes;
    }
}
