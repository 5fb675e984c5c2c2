package aeterna.chaos.format;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes words so that a POSIX shell reads them back unchanged. */
public final class Shell {
    private static final Pattern PLAIN = Pattern.compile("[\\w./:,@%+-][\\w./=:,@%+-]*");

    private Shell() {}

    /** The word, in quotes if it needs them. */
    public static String quote(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The command line of those words. */
    public static String line(List<String> words) {
        return words.stream().map(Shell::quote).collect(Collectors.joining(" "));
    }
}
