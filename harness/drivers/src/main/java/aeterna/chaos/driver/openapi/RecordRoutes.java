package aeterna.chaos.driver.openapi;

import aeterna.chaos.client.ApiDescription.ApiOperation;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Finds the collection, a route such as {@code /orders}, whose record a parameter or a field names. */
final class RecordRoutes {
    private static final Pattern ENDS_WITH_NAME = Pattern.compile("(?i).*/\\{[^}]*(name|key|slug)}/?");
    private static final Pattern USER = Pattern.compile("(?i)(owner|author|assignee|member|user_?name)s?");

    private final Set<String> routes = new LinkedHashSet<>();
    private final Set<String> posted = new HashSet<>();
    private final Set<String> creatable = new HashSet<>();
    private final Map<String, List<String>> byLastWord = new HashMap<>();

    RecordRoutes(Map<String, PathItem> paths) {
        paths.forEach((path, item) -> {
            routes.add(ApiOperation.routeOf(path));
            if (item.getPost() != null) {
                posted.add(ApiOperation.routeOf(path));
            }
        });
        paths.forEach((path, item) -> item.readOperationsMap().forEach((method, operation) -> {
            var collection = createdBy(method.name(), path, operation);
            if (!collection.isEmpty()) {
                creatable.add(collection);
                routes.add(collection);
            }
        }));
        routes.forEach(route -> byLastWord
                .computeIfAbsent(lastWord(route), _ -> new ArrayList<>())
                .add(route));
    }

    private static String word(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[_-]", "");
    }

    private static String lastWord(String route) {
        return word(StringUtils.substringAfterLast(route, "/"));
    }

    private static List<String> plurals(String name) {
        var word = word(name);
        return word.isEmpty() ? List.of() : List.of(word + "s", word + "es", word.replaceFirst("y$", "ies"), word);
    }

    /** Empty if it creates nothing. Beside a POST that creates, a PUT is more useful as a change. */
    String createdBy(String method, String path, Operation operation) {
        var route = ApiOperation.routeOf(path);
        var above = StringUtils.substringBeforeLast(route, "/");
        var post = method.equals("POST");
        var byName = ENDS_WITH_NAME.matcher(path).matches()
                && DocumentParts.entries(operation.getResponses()).containsKey("201")
                && (post || (method.equals("PUT") && !posted.contains(above)));
        return byName ? above : post ? route : "";
    }

    /** The collection with a name such as {@code product}, as seen from a route. A first record cannot refer to one of its own kind. */
    Optional<String> named(String name, String from) {
        return plurals(name).contains(lastWord(from)) ? Optional.empty() : nearest(name, from, _ -> true);
    }

    /** A guess from any name, such as {@code owner} or {@code groups}. It is only ever a collection of the client's own records. */
    Optional<String> guessed(String name, String from) {
        return Stream.concat(
                        kinds(name),
                        Stream.of("user").filter(_ -> USER.matcher(name).matches()))
                .flatMap(kind -> nearest(
                        kind,
                        from,
                        other -> !other.equals(from) && creatable.contains(other) && routes.contains(other + "/*"))
                        .stream())
                .findFirst();
    }

    /**
     * Usually the route before the parameter. That may be no collection, as in {@code /flows/name/{name}}, or its records may be created
     * without their parent in the path.
     */
    String inPath(String before, String parameter, String from) {
        var withoutParents = before.replace("/*", "");
        if (!creatable.contains(before)
                && before.contains("/*/")
                && !before.endsWith("*")
                && creatable.contains(withoutParents)) {
            return withoutParents;
        }
        if (routes.contains(before) && !before.endsWith("*")) {
            return before;
        }
        var byField = word(parameter).endsWith(lastWord(before).replaceFirst("^by", ""));
        return kinds(parameter)
                .flatMap(kind -> named(kind, from).stream())
                .findFirst()
                .orElse(byField ? StringUtils.substringBeforeLast(before, "/") : before);
    }

    /** The same, but it prefers any collection in which the client can create a record. */
    String guessedInPath(String before, String parameter, String from) {
        var usual = inPath(before, parameter, from);
        return creatable.contains(usual) && !usual.endsWith("*")
                ? usual
                : guessed(parameter, from)
                        .or(() -> guessed(lastWord(before), from))
                        .orElse(usual);
    }

    /** What a name may refer to: {@code order} for {@code order_id}, or else the name itself. */
    private static Stream<String> kinds(String name) {
        return Stream.concat(
                Stream.of(RequestData.ID, RequestData.OTHER_NAME)
                        .map(pattern -> pattern.matcher(name))
                        .filter(Matcher::matches)
                        .map(found -> found.group(1)),
                Stream.of(name));
    }

    /** Among equals, the first one wins, which is a plural. */
    private Optional<String> nearest(String name, String from, Predicate<String> wanted) {
        return plurals(name).stream()
                .flatMap(plural -> byLastWord.getOrDefault(plural, List.of()).stream())
                .filter(wanted)
                .max(Comparator.comparingInt((String other) ->
                                StringUtils.getCommonPrefix(other, from).length())
                        .thenComparingInt(other -> -StringUtils.countMatches(other, '/')));
    }
}
