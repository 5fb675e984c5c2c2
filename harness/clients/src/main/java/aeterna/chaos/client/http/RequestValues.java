package aeterna.chaos.client.http;

import aeterna.chaos.client.Placeholder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import okhttp3.FormBody;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;

/** Fills the templates of a request. Each value is escaped for the path, header, form, JSON or XML that it enters. */
public record RequestValues(String key, Map<String, String> values, Map<String, String> cookies) {
    private static final String CONTENT_TYPE = "Content-Type";
    private static final Pattern JSON_LITERAL = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?|true|false");
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]+");

    /** @param common headers that are left out while a value in them is missing, as a token is before the login */
    Request request(HttpStep step, HttpUrl root, Map<String, String> common) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        common.forEach((name, template) -> {
            if (values.keySet().containsAll(Placeholder.names(template))
                    && (!key.isEmpty() || Placeholder.in(template).isEmpty())) {
                headers.put(name, template);
            }
        });
        headers.putAll(step.headers());
        headers.replaceAll((name, template) -> fill(template, (before, value) -> printable(value)));
        cookies.forEach((name, value) ->
                headers.merge("Cookie", printable(name + "=" + value), (others, one) -> others + "; " + one));
        var url = root.resolve(
                fill(step.path(), (before, value) -> before.isEmpty() ? onService(value, root) : encoded(value)));
        if (url == null) {
            throw new IllegalStateException("no path: " + step.path());
        }
        var request = new Request.Builder().url(url);
        headers.forEach(request::header);
        return request.method(
                        step.method(),
                        body(step, Optional.ofNullable(headers.get(CONTENT_TYPE)))
                                .orElse(null))
                .build();
    }

    /** A saved URL may name any host, and the client's credentials must stay with its Service. */
    private static String onService(String link, HttpUrl root) {
        var url = root.resolve(link);
        return url == null
                ? "/" + encoded(link)
                : root.newBuilder()
                        .encodedPath(url.encodedPath())
                        .encodedQuery(url.encodedQuery())
                        .toString();
    }

    private Optional<RequestBody> body(HttpStep step, Optional<String> statedType) {
        if (!step.form().isEmpty()) {
            var form = new FormBody.Builder();
            step.form().forEach((name, template) -> form.add(name, fill(template, (before, value) -> value)));
            return Optional.of(form.build());
        }
        if (step.body().isEmpty()) {
            return step.safe() ? Optional.empty() : Optional.of(RequestBody.EMPTY);
        }
        var template = step.body().get();
        var type = statedType.orElse(
                template.startsWith("{") || template.startsWith("[") ? "application/json" : "text/plain");
        // OkHttp would replace a Content-Type header with the type of the body.
        return Optional.of(RequestBody.create(
                fill(template, escaping(type.toLowerCase(Locale.ROOT))).getBytes(StandardCharsets.UTF_8),
                statedType.isPresent() ? null : MediaType.get(type + "; charset=utf-8")));
    }

    private String fill(String template, BinaryOperator<String> escape) {
        return Placeholder.fill(template, key, values, escape);
    }

    private static BinaryOperator<String> escaping(String contentType) {
        if (contentType.contains("json")) {
            return RequestValues::json;
        }
        if (contentType.contains("xml")) {
            return (before, value) -> value.replace("&", "&amp;")
                    .replace("<", "&lt;")
                    .replace(">", "&gt;")
                    .replace("\"", "&quot;")
                    .replace("'", "&apos;");
        }
        return (before, value) -> contentType.contains("urlencoded") ? encoded(value) : value;
    }

    /** Outside a string, a number stays a number, and other text becomes a string. */
    private static String json(String before, String value) {
        var quoted = HttpOnce.JSON.writeValueAsString(value);
        var inString =
                before.replaceAll("\\\\.", "").chars().filter(one -> one == '"').count() % 2 == 1;
        if (inString) {
            return quoted.substring(1, quoted.length() - 1);
        }
        return JSON_LITERAL.matcher(value).matches() ? value : quoted;
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String printable(String value) {
        return UNPRINTABLE.matcher(value).replaceAll(found -> encoded(found.group()));
    }
}
