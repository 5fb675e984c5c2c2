package aeterna.chaos.format;

import aeterna.chaos.model.CredentialForms;
import aeterna.chaos.model.Problem;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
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

    /** The same for the start of a value in a truncated message. */
    private static final int SHORTEST_PART = 6;

    /** Under a key that suggests no credential, a shorter word or number is taken for a setting. */
    private static final int LONG = 16;

    /** Text that also occurs inside names, numbers and sentences. */
    private static final Pattern ORDINARY = Pattern.compile("[A-Z]?[a-z_./-]*|[A-Z_]*|[\\d.]*[a-z]{0,2}");

    private static final Pattern PUBLIC_KEY = Pattern.compile(
            "(?i)(.*[_.-]|pg|db)?(user|(user|host|db)?name|host|port|database|namespace|region|bucket)");

    private static final Pattern ESCAPED_BY_GO = Pattern.compile("[<>&]");

    /** Python and PHP escape these in JSON. */
    private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");

    private final Set<String> values = ConcurrentHashMap.newKeySet();
    private final Set<String> names = ConcurrentHashMap.newKeySet();

    /** Adds an entry of a Secret. */
    public void add(String key, String text) {
        var value = text.strip();
        CredentialForms.in(value).forEach(this::hide);
        if (PUBLIC_KEY.matcher(key).matches() && !CredentialForms.isSensitive(key)) {
            allow(value);
        } else if (value.contains("\n")) {
            // The lines of a private key, but not the settings of a configuration file.
            value.replaceAll("(?s)-BEGIN CERTIFICATE-.*?-END ", "")
                    .lines()
                    .map(String::strip)
                    .filter(line -> line.length() >= LONG && line.matches("[A-Za-z0-9+/]+=*"))
                    .forEach(values::add);
        } else if (CredentialForms.isSensitive(key) || value.length() >= LONG || !isOrdinary(value)) {
            hide(value);
        }
    }

    /** Keeps a name and its words readable. A report shows them anyway, so masking an equal password would reveal it. */
    public void allow(String name) {
        names.add(name);
        names.addAll(List.of(name.split("[-.]", -1)));
    }

    private void hide(String value) {
        if (value.length() >= SHORTEST && !value.matches("(?i)true|false|null|none")) {
            spellings(value).forEach(values::add);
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
        for (var value : values) {
            if (!names.contains(value)) {
                mark(value, plain, hidden);
            }
        }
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

    private static void mark(String value, String text, BitSet hidden) {
        var start = value.substring(0, Math.min(value.length(), SHORTEST_PART));
        for (var from = text.indexOf(start); from >= 0; from = text.indexOf(start, from + 1)) {
            var to = from;
            while (to < text.length() && to - from < value.length() && text.charAt(to) == value.charAt(to - from)) {
                to++;
            }
            var found = text.substring(from, to);
            var secret = found.equals(value)
                    ? found.length() >= LONG || !isOrdinary(found) || !(isInWord(text, from - 1) || isInWord(text, to))
                    : !isOrdinary(found) && !found.contains(":") && !isInWord(text, to);
            if (secret) {
                hidden.set(from, to);
            }
        }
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
