package aeterna.chaos.client.http;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import okhttp3.Headers;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A complete HTTP response. */
record HttpAnswer(int status, Headers headers, String body) {
    /** In place of a response that never arrived. */
    static final HttpAnswer NONE = new HttpAnswer(0, Headers.of(), "");

    private static final Pattern COOKIE = Pattern.compile("\\s*([^=;\\s]+)=([^;]*)");
    private static final Pattern EXPIRES = Pattern.compile("(?i);\\s*expires=([ -:<-~]+)");
    private static final Pattern MAX_AGE = Pattern.compile("(?i);\\s*max-age=(-?\\d{1,12})");

    /** A cookie's domain, path and Secure flag are ignored, because a client reaches one Service under another address than users do. */
    record SetCookie(String name, String value, Optional<Long> maxAge) {
        boolean deleted() {
            return value.isEmpty() || maxAge.orElse(1L) <= 0;
        }
    }

    List<SetCookie> cookies() {
        var cookies = new ArrayList<SetCookie>();
        for (var line : headers.values("Set-Cookie")) {
            var cookie = COOKIE.matcher(line);
            if (cookie.lookingAt()) {
                cookies.add(new SetCookie(
                        cookie.group(1),
                        cookie.group(2).strip(),
                        MAX_AGE.matcher(line)
                                .results()
                                .map(age -> Long.valueOf(age.group(1)))
                                .findFirst()
                                .or(() -> expired(line) ? Optional.of(0L) : Optional.empty())));
            }
        }
        return cookies;
    }

    /** The server's own clock decides. Without one, only the usual date in 1970 is in the past. */
    private boolean expired(String cookie) {
        var now = Objects.requireNonNullElse(headers.getInstant("Date"), Instant.EPOCH.plus(Duration.ofDays(1)));
        return EXPIRES.matcher(cookie)
                .results()
                .map(date -> Headers.of("Expires", date.group(1)).getInstant("Expires"))
                .anyMatch(expiry -> expiry != null && expiry.isBefore(now));
    }

    /** The target of a redirect, without its host. */
    Optional<String> redirect() {
        return Optional.ofNullable(headers.get("Location"))
                .filter(any -> status / 100 == 3)
                .map(url -> url.replaceFirst("^(\\w+:)?//[^/]*", ""));
    }

    /** Its status, and the path that it redirects to. A query may contain a token. */
    String brief() {
        return "HTTP " + status
                + redirect()
                        .map(target -> " to " + target.replaceFirst("[?#;].*", ""))
                        .orElse("");
    }

    boolean rateLimited() {
        return status == 429;
    }

    /** Without parameters such as the charset; empty if there is none. */
    String contentType() {
        return Objects.toString(headers.get("Content-Type"), "")
                .split(";", -1)[0]
                .strip()
                .toLowerCase(Locale.ROOT);
    }

    /** The missing node if the body is not JSON. */
    JsonNode json() {
        return parse(body);
    }

    static JsonNode parse(String text) {
        try {
            return HttpOnce.JSON.readTree(text);
        } catch (JacksonException notJson) {
            return HttpOnce.JSON.missingNode();
        }
    }
}
