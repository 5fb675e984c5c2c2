package aeterna.chaos.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Recognises a credential by the text around it, such as {@code password=…}. */
public final class CredentialForms {
    public static final String MASK = "[redacted]";

    /** The end of a setting's name. */
    private static final String NAME =
            "(?:pass(?:word|wd|phrase)|(?<![a-z])pass|requirepass|pwd|secret|token|credentials"
                    + "|(?:api|access|account|secret|private|encryption|signing|master)[_.-]?key)";

    /** In quotes, which are escaped in nested JSON, or else up to the next separator. */
    private static final String VALUE = "(?:\\\\\"((?:\\\\{3}\"|(?!\\\\\").)++)|\"((?:\\\\.|[^\"\\n])++)|'([^'\\n]++)"
            + "|(?![{=]|\\[(?!redacted][^\\s,;.)]))((?:(?![,;]\\s|[,;&][\\w.-]+=|\\\\\"|,\")[^\\s\"'`])++))";

    /** A password may have a slash or an at sign. Digits before a path are a port. */
    private static final Pattern URL =
            Pattern.compile("://[^/\\s:\"]*+:(?!\\d{1,5}[/?,])([^\\s\"]{1,512}?)@(?![^/\\s\"]*@)");

    private static final Pattern ASSIGNMENT = Pattern.compile("(?i)" + NAME + "(?:=| ++= ++)" + VALUE);

    /** Before an unquoted colon, "secret", "pass" and "credentials" usually introduce a name or an error. */
    private static final Pattern FIELD = Pattern.compile(
            "(?i)" + NAME + "(?:\\\\?[\"'] ?(?::|=>)|(?<![^_]pass|\\bpass|\\bsecret|credentials):) *+" + VALUE);

    private static final Pattern GO_DSN = Pattern.compile(":(?<=\\w:)([^\\s\"]{1,128}?)@(?:tcp|unix)\\(");
    private static final Pattern HEADER = Pattern.compile(
            "(?i)(?:authorization[\\\\\"':= \\[]{1,8}(?:basic|token) |bearer (?!token\\b))([\\w.~+/=-]++)");

    /** Every cookie of a header, because any of them may be the session. */
    private static final Pattern COOKIE = Pattern.compile(
            "(?i)cookie[\\\\\"':= \\[]{1,8}[\\w.-]++=([^\\s;\"'\\\\]++(?:; [\\w.-]++=[^\\s;\"'\\\\]++)*+)");

    private static final Pattern JWT = Pattern.compile("(?<![\\w-])(eyJ[\\w-]++\\.eyJ[\\w.-]++)");

    private static final List<Pattern> ALL = List.of(URL, GO_DSN, HEADER, COOKIE, JWT, ASSIGNMENT, FIELD);

    /** Every form has one of these. Searching for them is many times faster than the patterns, and few lines have any. */
    private static final List<String> HINTS = List.of(
            "@", "pass", "pwd", "secret", "token", "credentials", "key", "authorization", "bearer", "cookie", ".eyj");

    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?:true|false|null|YES|NO|PASSWORD|NAME|changed|added|removed)\\W*");
    private static final Pattern SENSITIVE = Pattern.compile("(?i)pass|pwd|secret|token|key|auth|credential|cookie");

    private CredentialForms() {}

    /** Whether a key's name suggests a credential. */
    public static boolean isSensitive(String key) {
        return SENSITIVE.matcher(key).find();
    }

    /** Masks every form. */
    public static String mask(String text) {
        return replace(text, ALL, value -> MASK);
    }

    /** Masks only URLs and assignments. The harness's own messages use colons as punctuation. */
    static String maskArguments(String text) {
        return text == null ? null : replace(text, List.of(URL, ASSIGNMENT), value -> MASK);
    }

    /** The credentials in a text, such as a connection string or a configuration file. */
    public static List<String> in(String text) {
        var found = new ArrayList<String>();
        replace(text, ALL, value -> {
            found.add(value);
            return MASK;
        });
        return found;
    }

    private static String replace(String text, List<Pattern> forms, UnaryOperator<String> replacement) {
        var lines = text.split("\n", -1);
        for (var i = 0; i < lines.length; i++) {
            if (HINTS.stream().anyMatch(lines[i].toLowerCase(Locale.ROOT)::contains)) {
                lines[i] = replaceInLine(lines[i], forms, replacement);
            }
        }
        return String.join("\n", lines);
    }

    private static String replaceInLine(String line, List<Pattern> forms, UnaryOperator<String> replacement) {
        var result = line;
        for (var form : forms) {
            var out = new StringBuilder();
            var copied = 0;
            for (var match = form.matcher(result); match.find(); ) {
                for (var group = 1; group <= match.groupCount(); group++) {
                    var value = match.group(group);
                    if (value != null && !PLACEHOLDER.matcher(value).matches()) {
                        out.append(result, copied, match.start(group)).append(replacement.apply(value));
                        copied = match.end(group);
                    }
                }
            }
            result = copied == 0
                    ? result
                    : out.append(result, copied, result.length()).toString();
        }
        return result;
    }
}
