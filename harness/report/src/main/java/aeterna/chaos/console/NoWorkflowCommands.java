package aeterna.chaos.console;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Keeps a CI runner from executing text that manifests, logs or servers supplied. GitHub Actions reads a command from {@code ::} at the
 * start of a line and from {@code ##[} anywhere, and Azure Pipelines from {@code ##vso[}. A space is inserted into each of these.
 */
public final class NoWorkflowCommands extends FilterOutputStream {
    private static final long HASHES = packed("##");
    private static final long AZURE = packed("##vso");

    /** The last eight bytes, because a marker can be split across writes. */
    private long recent;

    /** The bytes of this line after its indentation, counted up to two. */
    private int visible;

    NoWorkflowCommands(OutputStream out) {
        super(out);
    }

    /** The same for a text that another program prints, such as the message of a failed test. */
    public static String escape(String text) {
        var bytes = new ByteArrayOutputStream();
        try (var filter = new NoWorkflowCommands(bytes)) {
            filter.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static long packed(String text) {
        return text.chars().asLongStream().reduce(0, (earlier, letter) -> (earlier << Byte.SIZE) | letter);
    }

    @Override
    public void write(int letter) throws IOException {
        write(new byte[] {(byte) letter}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        var from = offset;
        for (var i = offset; i < offset + length; i++) {
            if (completesMarker(bytes[i])) {
                out.write(bytes, from, i - from);
                out.write(' ');
                from = i;
            }
            pass(bytes[i]);
        }
        out.write(bytes, from, offset + length - from);
    }

    private boolean completesMarker(byte letter) {
        return letter == ':'
                ? visible == 1 && (recent & 0xff) == ':'
                : letter == '[' && ((recent & 0xffff) == HASHES || (recent & 0xff_ffff_ffffL) == AZURE);
    }

    /** The runner also trims Unicode spaces, so no byte outside ASCII ends the indentation. */
    private void pass(byte letter) {
        recent = (recent << Byte.SIZE) | (letter & 0xff);
        if (letter == '\n' || letter == '\r') {
            visible = 0;
        } else if (letter > ' ' && visible < 2) {
            visible++;
        }
    }
}
