package aeterna.chaos.audit.output;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes JSON as a stream: the output for a large input is bigger than the input. */
final class JsonOutput {
    private JsonOutput() {}

    static void write(Map<String, Object> document, PrintStream out) {
        JsonMapper.shared()
                .writerWithDefaultPrettyPrinter()
                .without(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .writeValue(new EscapedHashes(out), document);
        out.print('\n');
    }

    /** An array whose items exist only while each is written. */
    static <T> List<Object> each(List<T> items, Function<T, Object> item) {
        return new AbstractList<>() {
            @Override
            public Object get(int index) {
                return item.apply(items.get(index));
            }

            @Override
            public int size() {
                return items.size();
            }
        };
    }

    /** An object of alternating keys and values, in that order. */
    static Map<String, Object> object(Object... entries) {
        var object = new LinkedHashMap<String, Object>();
        for (var i = 0; i < entries.length; i += 2) {
            object.put((String) entries[i], entries[i + 1]);
        }
        return object;
    }

    /** Escapes the second of two hashes. The console would otherwise change a text that looks like a CI runner's command. */
    private static final class EscapedHashes extends FilterOutputStream {
        private static final byte[] HASH = ("\\" + "u0023").getBytes(StandardCharsets.US_ASCII);

        private byte previous;

        EscapedHashes(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            var from = offset;
            for (var i = offset; i < offset + length; i++) {
                if (bytes[i] == '#' && previous == '#') {
                    out.write(bytes, from, i - from);
                    out.write(HASH);
                    from = i + 1;
                }
                previous = bytes[i];
            }
            out.write(bytes, from, offset + length - from);
        }
    }
}
