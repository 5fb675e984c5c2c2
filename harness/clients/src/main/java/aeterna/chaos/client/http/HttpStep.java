package aeterna.chaos.client.http;

import aeterna.chaos.client.ExpectedAnswer;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.TemplateEndpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The template of one HTTP request, and what its response must be. Logins, writes and reads all consist of these.
 *
 * @param body empty if it has none, or a form
 * @param headers they take precedence over the client's
 * @param expect empty to accept any 2xx response that looks like those before the fault
 * @param saves the values to take from the response, by name
 */
public record HttpStep(
        String method,
        String path,
        Optional<String> body,
        Map<String, String> form,
        Map<String, String> headers,
        Optional<ResponseCheck> expect,
        Map<String, Capture> saves) {

    /**
     * What {@code expect} says.
     *
     * @param without text that the body must not contain
     * @param headers a pattern that each of these headers must contain
     * @param usualStatus whether any status that the service gave before the fault counts, except for 429 and 5xx
     */
    public record ResponseCheck(
            ExpectedAnswer answer, Optional<String> without, Map<String, Pattern> headers, boolean usualStatus) {

        static final ResponseCheck USUAL = new ResponseCheck(ExpectedAnswer.SUCCESS, Optional.empty(), Map.of(), true);

        ResponseCheck(ExpectedAnswer answer, Optional<String> without, Map<String, Pattern> headers) {
            this(answer, without, headers, false);
        }

        Optional<String> mismatch(HttpAnswer got, String key) {
            if (usualStatus && got.status() < 500 && got.status() != 429) {
                return Optional.empty();
            }
            return statusOrBodyMismatch(got, key)
                    .or(() -> without.filter(text -> got.body().contains(Placeholder.fill(text, key)))
                            .map(text -> "expected no '" + text + "' in the body, got "
                                    + HttpOnce.said(got.status(), got.body())))
                    .or(() -> headers.entrySet().stream()
                            .filter(header -> got.headers().values(header.getKey()).stream()
                                    .noneMatch(header.getValue().asPredicate()))
                            .findFirst()
                            .map(header -> "expected '" + header.getValue() + "' in the header " + header.getKey()
                                    + ", got " + got.brief()));
        }

        private Optional<String> statusOrBodyMismatch(HttpAnswer got, String key) {
            var status = answer.status();
            if (status == 0 ? got.status() / 100 != 2 : got.status() != status) {
                return Optional.of((status == 0 ? "" : "expected status " + status + ", got ")
                        + HttpOnce.said(got.status(), got.body()));
            }
            return got.body().contains(Placeholder.fill(answer.body(), key))
                    ? Optional.empty()
                    : Optional.of("expected '" + answer.body() + "' in the body, got "
                            + HttpOnce.said(got.status(), got.body()));
        }
    }

    /** A request without a form, headers or saved values. */
    public static HttpStep of(String method, String path, Optional<String> body, ExpectedAnswer expected) {
        return new HttpStep(
                method,
                path,
                body,
                Map.of(),
                Map.of(),
                expected.equals(ExpectedAnswer.SUCCESS)
                        ? Optional.empty()
                        : Optional.of(new ResponseCheck(expected, Optional.empty(), Map.of())),
                Map.of());
    }

    /** The templates of its body or form. */
    String content() {
        return body.orElseGet(() -> String.join(" ", form.values()));
    }

    /** All its templates in one text. */
    public String templates() {
        return path + " " + content() + " " + String.join(" ", headers.values());
    }

    /** Whether its method promises to change nothing. */
    public boolean safe() {
        return List.of("GET", "HEAD", "OPTIONS").contains(method);
    }

    /** What is wrong with a response; empty if it is as expected. */
    Optional<String> mismatch(HttpAnswer answer, String key) {
        return expect.orElse(new ResponseCheck(ExpectedAnswer.SUCCESS, Optional.empty(), Map.of()))
                .mismatch(answer, key);
    }

    String pathWithoutQuery() {
        return path.replaceFirst("[?#].*", "");
    }

    /** Its name in reports. A query may contain a token. */
    @Override
    public String toString() {
        return method + " "
                + pathWithoutQuery().replace(TemplateEndpoint.ID, "{key}").replace("${", "{");
    }
}
