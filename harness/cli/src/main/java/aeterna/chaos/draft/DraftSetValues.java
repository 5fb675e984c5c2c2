package aeterna.chaos.draft;

import aeterna.chaos.manifest.HelmTemplate;
import aeterna.chaos.manifest.SecretText;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code --set} arguments of a draft, with test values in place of credentials. A testbed needs none of production's.
 *
 * @param replaced the keys that have a test value
 */
record DraftSetValues(List<String> arguments, List<String> replaced) {
    private static final Pattern PAIR = Pattern.compile("(?s)([^=,]+)=(.*?)(?=(?<!\\\\),[^=,{}]+=|\\z)");
    private static final Pattern SWITCH = Pattern.compile("(?i)|true|false|null");
    private static final Pattern URL = Pattern.compile("(?s)([\\w:+]+://)(?:([^:/@]*:)?(.*)@)?([^/?]*)(.*)");

    /** The fields whose values a pod reads. The others name and select objects, so their values are public. */
    private static final Set<String> SETTINGS = Set.of("data", "stringData", "value", "args", "command", "annotations");

    /** Valid as a word, as hexadecimal and as Base64. */
    private static final String CHARACTERS = "abcdef0123456789";

    /** @param objects what the chart renders with the given arguments */
    static DraftSetValues of(List<String> given, List<Yaml> objects) {
        var secret = new StringBuilder();
        var settings = new StringBuilder();
        var structure = new StringBuilder();
        for (var object : objects) {
            if (object.is("Secret", "kind")) {
                SecretText.ifValid(object)
                        .values()
                        .forEach(text -> secret.append(text).append('\n'));
                structure
                        .append(object.atOrSelf("metadata", "name").scalarText())
                        .append('\n');
            } else {
                collect(object, settings, structure);
            }
        }
        var replaced = new ArrayList<String>();
        var arguments = new ArrayList<String>();
        for (var argument : given) {
            arguments.add(PAIR.matcher(argument).replaceAll(pair -> {
                var value = pair.group(2).replaceAll("\\\\(.)", "$1");
                var looksSecret = !HelmTemplate.secretsIn(List.of(pair.group()))
                        .of(pair.group())
                        .equals(pair.group());
                var credential = contains(secret, value)
                        ? looksSecret
                                || !(contains(settings, value)
                                        || contains(structure, value)
                                        || value.matches("\\d{1,5}"))
                        : looksSecret && !contains(structure, value);
                var standIn = standIn(pair.group(2));
                if (!credential || SWITCH.matcher(value).matches() || standIn.equals(pair.group(2))) {
                    return Matcher.quoteReplacement(pair.group());
                }
                replaced.add(pair.group(1));
                return Matcher.quoteReplacement(pair.group(1) + "=" + standIn);
            }));
        }
        return new DraftSetValues(arguments, replaced);
    }

    private static void collect(Yaml value, StringBuilder settings, StringBuilder structure) {
        if (value.isText()) {
            structure.append(value.text()).append('\n');
        } else if (value.isList()) {
            value.list().forEach(item -> collect(item, settings, structure));
        } else {
            value.map()
                    .forEach((key, inner) -> collect(inner, settings, SETTINGS.contains(key) ? settings : structure));
        }
    }

    private static boolean contains(CharSequence text, String value) {
        return Pattern.compile("(?<!\\p{Alnum})" + Pattern.quote(value) + "(?!\\p{Alnum})")
                .matcher(text)
                .find();
    }

    /** A URL keeps its server, and a store's URL its user and its database too. */
    private static String standIn(String value) {
        var url = URL.matcher(value);
        if (!url.matches()) {
            return value.startsWith("{") ? "{" + word(value) + "}" : word(value);
        }
        var login = url.group(3) == null ? "" : Objects.toString(url.group(2), "") + word(url.group(3)) + "@";
        var rest = url.group(5)
                .replaceAll("(?<==)[^&]{12,}", CHARACTERS)
                .replaceAll("(?i)(?<=(password|pwd)=)[^&]*", CHARACTERS);
        return url.group(1)
                + login
                + url.group(4)
                + (url.group(1).startsWith("http") && rest.length() > 1 ? "/" : rest);
    }

    /** Keys often need a certain length. Equal passwords in several values stay equal. */
    private static String word(String value) {
        var padding = value.replaceFirst("(?s).*?(={0,2})$", "$1");
        var length = Math.max(8, value.length()) - padding.length();
        return CHARACTERS.repeat(length / CHARACTERS.length() + 1).substring(0, length) + padding;
    }

    /** The comment for the draft. */
    Stream<String> sentences() {
        return replaced.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        "'set' has test values for " + String.join(", ", replaced)
                                + ", which may be credentials. If a pod needs a real one, use a values file that you do not commit.");
    }
}
