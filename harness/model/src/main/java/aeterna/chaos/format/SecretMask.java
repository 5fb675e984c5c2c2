package aeterna.chaos.format;

import aeterna.chaos.model.CredentialForms;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Masks the values that it has been given, and all {@link CredentialForms}. It never forgets a value. Thread-safe. */
public final class SecretMask {
    /** Shorter values occur by chance. */
    private static final int SHORTEST = 4;

    /** The same for a part of a value. A program may cut a value, or take a password out of a connection string. */
    private static final int SHORTEST_PART = 7;

    /** Under a key that suggests no credential, a shorter word or number is taken for a setting. */
    private static final int LONG = 16;

    private static final int LONGEST_WORD = 64;
    /** Text that also occurs inside names, numbers and sentences. */
    private static final Pattern ORDINARY = Pattern.compile("[A-Z]?[a-z_./-]*|[A-Z_]*|[\\d.]*[a-z]{0,2}");

    private static final Pattern PUBLIC_KEY = Pattern.compile(
            "(?i)(.*[_.-]|pg|db)?(user|(user|host|db)?name|host|port|database|namespace|region|bucket)");

    /** Such as the expiry of a token. Its parts are in every line of a log. */
    private static final Pattern TIMESTAMP = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[\\d:.+ TZ-]{0,28}");

    private static final Pattern ESCAPED_BY_GO = Pattern.compile("[<>&]");

    /** Python and PHP escape these in JSON. */
    private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");

    /** By their first characters, so that the time to mask a text does not grow with their number. */
    private final Map<String, Set<String>> values = new ConcurrentHashMap<>();

    /** The hash codes of all shortest parts of the values. */
    private final Set<Integer> parts = ConcurrentHashMap.newKeySet();

    private final Set<String> names = ConcurrentHashMap.newKeySet();

    /** Adds an entry of a Secret. */
    public void add(String key, String text) {
        var value = text.strip();
        if (PUBLIC_KEY.matcher(key).matches()
                && !CredentialForms.isSensitive(key)
                && CredentialShapes.isReadable(value)) {
            addText(value);
            allow(value);
            return;
        }
        addSetting(key, value);
        if (!value.contains("\n")
                && (CredentialForms.isSensitive(key) || value.length() >= LONG || !isOrdinary(value))) {
            hide(value);
        }
    }

    /**
     * Adds a variable, an argument or a file. Whatever can be a credential is masked under any key. A key such as {@code password} only
     * adds the short words, which cannot be told from settings.
     */
    public void addSetting(String key, String value) {
        CredentialForms.in(value).forEach(this::hide);
        CredentialShapes.inValue(value, names::contains).forEach(this::hide);
        CredentialForms.in(key + "=" + value.strip()).stream()
                .filter(found -> !CredentialShapes.isQuantity(found) || found.matches("\\d+"))
                .forEach(this::hide);
    }

    /** Adds a text whose plain words are no credentials, such as an annotation. */
    public void addText(String text) {
        CredentialForms.in(text).forEach(this::hide);
        CredentialShapes.inText(text).forEach(this::hide);
    }

    /** Keeps a name and its words readable. A report shows them anyway, so masking an equal password would reveal it. */
    public void allow(String name) {
        names.add(name);
        names.addAll(List.of(name.split("[-.]", -1)));
    }

    private void hide(String value) {
        if (value.length() >= SHORTEST
                && !TIMESTAMP.matcher(value).matches()
                && !value.matches("(?i)true|false|null|none|password|\\$[({][\\w.]+[)}]")) {
            for (var from = 0; from + SHORTEST_PART <= value.length(); from++) {
                parts.add(part(value, from));
            }
            spellings(value)
                    .forEach(spelling -> values.computeIfAbsent(
                                    spelling.substring(0, SHORTEST), any -> ConcurrentHashMap.newKeySet())
                            .add(spelling));
        }
    }

    /** The ways in which a program may print a value. */
    public static Stream<String> spellings(String value) {
        var quoted = JsonMapper.shared().writeValueAsString(value);
        var json = quoted.substring(1, quoted.length() - 1);
        var form = URLEncoder.encode(value, StandardCharsets.UTF_8);
        var ascii = escaped(json, NOT_ASCII);
        return Stream.concat(
                Stream.of(
                        value,
                        json,
                        escaped(json, ESCAPED_BY_GO),
                        ascii,
                        ascii.replace("/", "\\/"),
                        form,
                        form.replace("+", "%20"),
                        base64(value)),
                // In basic authentication, a user name of any length precedes the password.
                Stream.of(base64(":" + value).substring(2), base64("::" + value).substring(3)));
    }

    private static String escaped(String json, Pattern characters) {
        return characters
                .matcher(json)
                .replaceAll(found -> found.group()
                        .chars()
                        .mapToObj(unit -> "\\\\u" + HexFormat.of().toHexDigits((char) unit))
                        .collect(Collectors.joining()));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The text without credentials, and without the colour codes that could hide one. */
    public String of(String text) {
        var plain = TextLayout.withoutColours(text);
        // Marked first and replaced afterwards, because values may overlap.
        var hidden = new BitSet();
        for (var from = 0; from + SHORTEST <= plain.length() && !values.isEmpty(); from++) {
            for (var value : values.getOrDefault(plain.substring(from, from + SHORTEST), Set.of())) {
                if (!names.contains(value)) {
                    markStart(value, plain, from, hidden);
                }
            }
        }
        markParts(plain, hidden);
        var out = new StringBuilder();
        var copied = 0;
        for (var from = hidden.nextSetBit(0); from >= 0; from = hidden.nextSetBit(copied)) {
            out.append(plain, copied, from).append(CredentialForms.MASK);
            copied = hidden.nextClearBit(from);
        }
        return CredentialForms.mask(out.append(plain, copied, plain.length()).toString());
    }

    /** The same problem, unless it or one of its causes has a credential. */
    public Problem of(Problem problem) {
        var remedy = of(problem.remedy());
        return isIn(problem) || !remedy.equals(problem.remedy())
                ? new Problem(of(problem.getMessage()), remedy)
                : problem;
    }

    /** Whether printing the exception would show a credential. */
    public boolean isIn(Throwable failure) {
        var trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        return !of(trace.toString()).equals(trace.toString());
    }

    /** Marks the value at that position, or as much of it as a shortened text has. */
    private static void markStart(String value, String text, int from, BitSet hidden) {
        var to = from;
        while (to < text.length() && to - from < value.length() && text.charAt(to) == value.charAt(to - from)) {
            to++;
        }
        var found = text.substring(from, to);
        var secret = found.equals(value)
                ? found.length() >= LONG || !isOrdinary(found) || !(isInWord(text, from - 1) || isInWord(text, to))
                : text.startsWith(Words.ELLIPSIS, to)
                        || text.startsWith("...", to)
                        || (found.length() >= SHORTEST_PART
                                && !found.contains(":")
                                && !isInWord(text, to)
                                && !CredentialShapes.isReadable(found));
        if (secret) {
            hidden.set(from, to);
        }
    }

    /** Marks each stretch that consists of parts of values, unless it is words. Beside an ellipsis, nobody can tell that. */
    private void markParts(String text, BitSet hidden) {
        var found = new BitSet();
        for (var from = 0; from + SHORTEST_PART <= text.length() && !parts.isEmpty(); from++) {
            if (parts.contains(part(text, from))) {
                found.set(from, from + SHORTEST_PART);
            }
        }
        for (var from = found.nextSetBit(0); from >= 0; from = found.nextSetBit(found.nextClearBit(from))) {
            var to = found.nextClearBit(from);
            if (text.startsWith(Words.ELLIPSIS, from - 1)
                    || text.startsWith(Words.ELLIPSIS, to)
                    || !isWords(text, from, to)) {
                hidden.set(from, to);
            }
        }
    }

    /** The stretch may begin and end inside a word, or be a word inside a longer identifier. */
    private boolean isWords(String text, int from, int to) {
        var start = from;
        var end = to;
        while (start > 0 && from - start < LONGEST_WORD && Character.isLetterOrDigit(text.charAt(start - 1))) {
            start--;
        }
        while (end < text.length() && end - to < LONGEST_WORD && Character.isLetterOrDigit(text.charAt(end))) {
            end++;
        }
        return Stream.of(text.substring(from, to), text.substring(start, end))
                .anyMatch(stretch -> names.contains(stretch.replace("\"", "")) || CredentialShapes.isReadable(stretch));
    }

    private static int part(String text, int from) {
        return text.substring(from, from + SHORTEST_PART).hashCode();
    }

    private static boolean isOrdinary(String text) {
        return ORDINARY.matcher(text).matches();
    }

    private static boolean isInWord(String text, int index) {
        return index >= 0
                && index < text.length()
                && (Character.isLetterOrDigit(text.charAt(index)) || text.charAt(index) == '-');
    }
}
