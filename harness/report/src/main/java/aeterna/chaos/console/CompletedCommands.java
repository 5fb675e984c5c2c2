package aeterna.chaos.console;

import aeterna.chaos.format.SuggestedCommands;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Completes the suggested commands in the output. */
final class CompletedCommands extends FilterOutputStream {
    private final SuggestedCommands commands;

    CompletedCommands(OutputStream out, SuggestedCommands commands) {
        super(out);
        this.commands = new SuggestedCommands(
                bytewise(commands.launcher()),
                commands.options().stream().map(CompletedCommands::bytewise).toList());
    }

    /** Latin-1 preserves the bytes of a UTF-8 character that is split across writes. */
    private static String bytewise(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        var text = new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
        out.write(commands.complete(text).getBytes(StandardCharsets.ISO_8859_1));
    }
}
