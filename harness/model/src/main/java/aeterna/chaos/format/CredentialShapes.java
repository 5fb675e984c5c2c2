package aeterna.chaos.format;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the parts of a configured text that cannot be told from a credential. It looks only at their characters, because a credential can
 * have any name.
 */
public final class CredentialShapes {
    /** A shorter word occurs by chance in any log. */
    private static final int SHORTEST_PASSWORD = 8;
    /** A longer text is a document, of which a program prints only parts. */
    private static final int LONGEST_TOKEN = 4096;

    /** A multiple of this is a size. */
    private static final int BYTES = 1 << 16;

    /** A number with many significant digits can be a PIN or an account's key. */
    private static final String NUMBER = "(?:\\d{1,5}(?:\\.\\d{1,3})?|\\d{1,3}0{3,12})";

    private static final Pattern QUANTITY = Pattern.compile(
            "[-+]?" + NUMBER
                    + "(?:%|(?i:[kmgt]i?b?|b|min|sec)|[nu]?s|ms|[hdw])?|(?:\\d{1,4}(?:ms|[smhd])){2,4}|v?\\d{1,3}(?:\\.\\d{1,3}){1,3}");
    private static final Pattern HOST = Pattern.compile(
            "[a-z0-9][a-z0-9.-]*\\.(?:com|net|org|io|local|internal|svc|cloud|dev|app|test|invalid|example)(?::\\d{1,5})?");
    /** The groups are the user, the password, and what follows the host. */
    private static final Pattern URL = Pattern.compile(
            "(?:[\\w.-]+[=:]){0,2}[a-z][a-z0-9+]*://(?:([\\w.-]*)(?::(.*))?@)?[a-z0-9.,:_-]+(?:[/?](.*))?");

    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?s)(?:--?[A-Za-z][\\w.-]*|[A-Z][A-Z_]+|[a-z][a-z_.]+)=(?!=*$)(.+)");
    /** A line of a file that has only a name and its value. */
    private static final Pattern SETTING =
            Pattern.compile("[\"']?[\\w.-]++[\"']?(?:\\s*+[=:]\\s*+|\\s++(?=[\"']))[\"']?([^\\s\"']+?)[\"']?[,;]?");

    private static final Pattern BLANK = Pattern.compile("\\s+");
    private static final Pattern QUOTE = Pattern.compile("[\"'`<>]+");
    private static final Pattern LIST = Pattern.compile("[,;&?=:]+");
    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern EDGES = Pattern.compile("^[\"'`(\\[{]+|(?<![\"'`)\\]},;])[\"'`)\\]},;]++$");
    private static final Pattern SYMBOL = Pattern.compile("[\\p{L}\\p{N}][!@#$%^&*+~|]|[!#^*+~|][\\p{L}\\p{N}]");
    private static final Pattern WORD = Pattern.compile(
            "[A-Z]?[a-z]{1,15}|[A-Z]{1,15}|(?:[a-z]{1,4}|[A-Z]{1,4})\\d{1,3}|v\\d(?:alpha|beta)\\d|k[38]s"
                    // Camel case, with at most one acronym.
                    + "|(?:[A-Z]{2,4}(?=[A-Z][a-z]{4})|No|If|On|Do|Pg)?[A-Z]?[a-z]{2,15}(?:[A-Z][a-z]{2,15}){0,6}"
                    + "|(?:[A-Z][a-z]{3,15}){1,6}[A-Z]{2,4}(?:[A-Z][a-z]{2,15}){0,4}");
    /** A reference to a variable, or an option that sizes a JVM. */
    private static final Pattern SYNTAX = Pattern.compile("\\$[A-Z_]+|\\$\\([A-Z_]+\\)|\\$\\{[A-Za-z_.]+}"
            + "|-X(?:m[xsn]|ss)\\d{1,6}[kmgKMG]?|-XX:[-+]?[A-Z][A-Za-z1]+(?:=[\\d.]{1,6}[kmg]?)?");
    /** No word has these. */
    private static final Pattern UNPRONOUNCEABLE =
            Pattern.compile("(?i)[^aeiouy\\d]{6}|^(?=.{6}).*(?:(?<!m)q(?!u|l|drant).|j[^aeiousd])");

    /** Words that settings commonly consist of, and that messages need. */
    private static final Set<String> VOCABULARY = Set.of("""
        all allkeys always api app application async asynchronous auto automatic backend cache client cluster committed config
        connection console controller critical data database debug default deployment dev development disable disabled enable
        enabled error everysec external failover false follower frontend full gunicorn healthcheck horizontalpodautoscaler host http https
        immediate info information internal json leader lfu local localhost logical lru main mariadb master memcached memory
        migrate migration mode mongodb mysql namespace never no node noeviction none oauth off on only operator optional password
        persistentvolumeclaim plaintext poddisruptionbudget postgres postgresql prefer preferred primary prod production
        prometheus psycopg python qdrant rabbitmq read readonly ready recovery redis release replica replicas replication request
        requests require required response rollback secondary sentinel serializable server service settings shutdown sqlite
        staging standalone standard standby start stop sync synchronous test testing timeout transaction true unlimited uvicorn
        verify volatile warn warning worker write yes
        """.strip().split("\\s+"));

    private CredentialShapes() {}

    /** A small or round number with an optional unit, a duration, or a version. */
    public static boolean isQuantity(String value) {
        return QUANTITY.matcher(value).matches() || (value.matches("\\d{6,15}") && Long.parseLong(value) % BYTES == 0);
    }

    /** Whether a text without white space consists of words and quantities, as names, paths and code do. */
    public static boolean isReadable(String token) {
        if (isQuantity(token)
                || HOST.matcher(token).matches()
                || SYNTAX.matcher(token).matches()) {
            return true;
        }
        var pieces = pieces(token);
        var scattered = pieces.stream()
                                .filter(piece -> piece.length() < 3 && !isQuantity(piece))
                                .count()
                        > 2
                && pieces.stream().noneMatch(piece -> piece.length() > 5);
        return !scattered && !SYMBOL.matcher(token).find() && pieces.stream().allMatch(CredentialShapes::isWord);
    }

    /**
     * The possible credentials in a variable, an argument or a file. A value that is only words counts too, as a passphrase.
     *
     * @param isName whether a word is public anyway, such as the name of a Service
     */
    static Stream<String> inValue(String value, Predicate<String> isName) {
        var text = value.strip();
        var alone = BLANK.matcher(text).find()
                ? text.lines()
                        .map(line -> SETTING.matcher(line.strip()))
                        .filter(Matcher::matches)
                        .map(line -> line.group(1))
                : Stream.of(assigned(text));
        return Stream.concat(inText(text), alone.flatMap(one -> standingAlone(one, isName)));
    }

    /** The possible credentials in a text whose words are taken for words. */
    static Stream<String> inText(String text) {
        return BLANK.splitAsStream(text.replaceAll("(?s)-BEGIN CERTIFICATE-.*?-END ", ""))
                .flatMap(field -> Stream.concat(Stream.of(field), QUOTE.splitAsStream(field)))
                .flatMap(field -> {
                    var inner = EDGES.matcher(field).replaceAll("");
                    return URL.matcher(inner).matches() ? Stream.of(inner) : Stream.of(field, inner);
                })
                .distinct()
                .flatMap(CredentialShapes::inToken);
    }

    private static Stream<String> inToken(String token) {
        if (token.length() > LONGEST_TOKEN) {
            return unreadable(pieces(token).stream());
        }
        var url = URL.matcher(token);
        if (url.matches()) {
            // The scheme and the host stay readable, because errors need them.
            return Stream.concat(
                    Stream.ofNullable(url.group(2)).flatMap(password -> Stream.of(password, decoded(password))),
                    Stream.of(url.group(1), url.group(3))
                            .filter(Objects::nonNull)
                            .flatMap(CredentialShapes::withParts));
        }
        var value = assigned(token);
        // Where the quotes are, the parts between them are examined on their own.
        return QUOTE.matcher(value).find() && QUOTE.splitAsStream(value).allMatch(CredentialShapes::isReadable)
                ? Stream.empty()
                : withParts(value);
    }

    /** A program may print one part of a list, a connection string or a path. */
    private static Stream<String> withParts(String token) {
        return token.length() <= 5 || isReadable(token)
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(token), unreadable(Stream.concat(LIST.splitAsStream(token), pieces(token).stream())));
    }

    private static Stream<String> unreadable(Stream<String> parts) {
        return parts.filter(part -> part.length() > 5 && !isReadable(part));
    }

    /** Hosts, paths and file names are no passphrases. */
    private static Stream<String> standingAlone(String value, Predicate<String> isName) {
        if (value.contains("://")
                || value.length() > LONGEST_TOKEN
                || SYNTAX.matcher(value).matches()) {
            return Stream.empty();
        }
        if (!isReadable(value)) {
            return Stream.of(value);
        }
        return LIST.splitAsStream(value)
                .filter(part -> part.length() >= SHORTEST_PASSWORD && !part.startsWith("-") && !isQuantity(part))
                .filter(part -> !(part.matches("[a-z0-9_./-]+|/.*") && part.matches(".*[./].*") && isReadable(part)))
                .filter(part ->
                        !HOST.matcher(part).matches() && !QUOTE.matcher(part).find())
                .filter(part -> !pieces(part).stream()
                        .allMatch(word -> isQuantity(word)
                                || isName.test(word)
                                || VOCABULARY.contains(word.toLowerCase(Locale.ROOT))));
    }

    /** The value of {@code NAME=VALUE} or of {@code --option=VALUE}. */
    private static String assigned(String token) {
        var assignment = ASSIGNMENT.matcher(token);
        return token.length() <= LONGEST_TOKEN
                        && assignment.matches()
                        && isReadable(token.substring(0, assignment.start(1)))
                ? assignment.group(1)
                : token;
    }

    private static String decoded(String password) {
        try {
            return URLDecoder.decode(password.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return password;
        }
    }

    private static List<String> pieces(String token) {
        return PUNCTUATION
                .splitAsStream(token)
                .filter(piece -> !piece.isEmpty())
                .toList();
    }

    private static boolean isWord(String piece) {
        return isQuantity(piece)
                || VOCABULARY.contains(piece.toLowerCase(Locale.ROOT).replaceFirst("\\d$", ""))
                || (WORD.matcher(piece).matches()
                        && !UNPRONOUNCEABLE.matcher(piece).find());
    }
}
