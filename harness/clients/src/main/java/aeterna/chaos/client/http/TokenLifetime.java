package aeterna.chaos.client.http;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds out how long a login lasts, if its responses say so. */
final class TokenLifetime {
    private static final Pattern JWT = Pattern.compile("eyJ[\\w-]+\\.(eyJ[\\w-]+)\\.");

    /** A cookie with fewer seconds carries a message, and no session. */
    private static final long SHORTEST_COOKIE = 60;

    private TokenLifetime() {}

    /** The shortest time that a JWT, a cookie's Max-Age or OAuth's {@code expires_in} states. */
    static Optional<Duration> of(HttpConversation login, Instant now) {
        var seconds = new ArrayList<Long>();
        for (var answer : login.answers()) {
            seconds.add(answer.json().path("expires_in").asLong(0));
            answer.cookies().stream()
                    .filter(cookie ->
                            cookie.value().equals(login.values().cookies().get(cookie.name())))
                    .flatMap(cookie -> cookie.maxAge().stream())
                    .filter(age -> age >= SHORTEST_COOKIE)
                    .forEach(seconds::add);
        }
        Stream.concat(login.values().values().values().stream(), login.values().cookies().values().stream())
                .flatMap(token -> expiry(token).stream())
                .forEach(expiry -> seconds.add(expiry - now.getEpochSecond()));
        return seconds.stream()
                .filter(time -> time > 0)
                .min(Comparator.naturalOrder())
                .map(Duration::ofSeconds);
    }

    /** The {@code exp} claim of a JWT in the text, in seconds since the epoch. */
    static Optional<Long> expiry(String text) {
        var token = JWT.matcher(text);
        if (!token.find() || token.group(1).length() % 4 == 1) {
            return Optional.empty();
        }
        var claims =
                HttpAnswer.parse(new String(Base64.getUrlDecoder().decode(token.group(1)), StandardCharsets.UTF_8));
        return Optional.of(claims.path("exp").asLong(0)).filter(expiry -> expiry > 0);
    }
}
