package aeterna.chaos.client.http;

import aeterna.chaos.model.Problem;
import com.jayway.jsonpath.JsonPath;
import com.jayway.jsonpath.JsonPathException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Takes one value from an HTTP response. */
public final class Capture {
    private final String description;
    private final Function<HttpAnswer, Optional<String>> query;

    private Capture(String description, Function<HttpAnswer, Optional<String>> query) {
        this.description = description;
        this.query = query;
    }

    /** The first string, number or boolean that the path selects. */
    public static Capture jsonPath(String text) {
        var remedy = "Use a JSONPath such as $.data.id, or one of {header: NAME}, {cookie: NAME} and {regex: PATTERN}.";
        // The library would add the root itself, and so accept a header's name. It also ignores an unfinished bracket.
        if (!text.startsWith("$") || text.endsWith("[")) {
            throw new Problem("invalid JSONPath '" + text + "'", remedy);
        }
        try {
            var path = JsonPath.compile(text);
            return new Capture(text, answer -> select(path, answer.json()));
        } catch (JsonPathException invalid) {
            throw new Problem("invalid JSONPath '" + text + "': " + invalid.getMessage(), remedy, invalid);
        }
    }

    /** The document is passed as maps and lists, which every version of the library reads. Spring Boot selects an older one. */
    private static Optional<String> select(JsonPath path, JsonNode json) {
        if (json.isMissingNode() || json.isNull()) {
            return Optional.empty();
        }
        try {
            Object found = path.read(HttpOnce.JSON.treeToValue(json, Object.class));
            return Optional.ofNullable(
                            !path.isDefinite() && found instanceof List<?> list && !list.isEmpty()
                                    ? list.get(0)
                                    : found)
                    .filter(value -> !(value instanceof List<?> || value instanceof Map<?, ?>))
                    .map(Object::toString);
        } catch (JsonPathException absent) {
            return Optional.empty();
        }
    }

    public static Capture header(String name) {
        return new Capture(
                "the header " + name,
                answer -> Optional.ofNullable(answer.headers().get(name)));
    }

    public static Capture cookie(String name) {
        return new Capture(
                "the cookie " + name,
                answer -> answer.cookies().stream()
                        .filter(cookie -> cookie.name().equals(name))
                        .map(HttpAnswer.SetCookie::value)
                        .reduce((earlier, later) -> later));
    }

    public static Capture body() {
        return new Capture("the body", answer -> Optional.of(answer.body()));
    }

    /** The group of the pattern's first match in this value. */
    public Capture matching(Pattern pattern) {
        return new Capture(
                "'" + pattern + "' in " + description,
                answer ->
                        from(answer).map(pattern::matcher).filter(Matcher::find).map(found -> found.group(1)));
    }

    Optional<String> from(HttpAnswer answer) {
        return query.apply(answer).filter(value -> !value.isEmpty());
    }

    @Override
    public String toString() {
        return description;
    }
}
