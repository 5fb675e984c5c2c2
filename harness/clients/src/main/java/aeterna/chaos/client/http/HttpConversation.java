package aeterna.chaos.client.http;

import aeterna.chaos.client.FreshValue;
import aeterna.chaos.client.Redaction;
import aeterna.chaos.client.Reply;
import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import okhttp3.HttpUrl;

/** A series of requests that share cookies and saved values, such as one login or one write. Not thread-safe. */
final class HttpConversation {
    /** Bounds the memory that a capture can take for each key. */
    static final int LONGEST_VALUE = 16_384;

    /** A shorter value is a number or a word, and occurs in other text by chance. */
    private static final int SHORTEST_TOKEN = 8;

    /** Unauthorized, Forbidden, and what Laravel and IIS send for an expired session. */
    private static final Set<Integer> NOT_LOGGED_IN = Set.of(401, 403, 419, 440);

    private final HttpPlan plan;
    private final HttpUrl root;
    private final Redaction secrets;
    private final RequestValues values;
    private final List<HttpAnswer> answers = new ArrayList<>();
    private Reply reply = Reply.ok("", 0);
    private boolean loggedOut;
    private boolean notFound;

    HttpConversation(HttpPlan plan, HttpUrl root, Redaction secrets, RequestValues start) {
        this.plan = plan;
        this.root = root;
        this.secrets = secrets;
        values = new RequestValues(start.key(), new HashMap<>(start.values()), new LinkedHashMap<>(start.cookies()));
    }

    /** Sends the requests until one fails. */
    HttpConversation send(HttpOnce http, List<HttpStep> steps, Duration within) {
        var changedData = false;
        for (var step : steps) {
            var result = http.send(
                    values.request(step, root, plan.headers()),
                    within,
                    (response, body) -> accept(step, new HttpAnswer(response.code(), response.headers(), body)));
            if (result.outcome() != Op.Outcome.OK) {
                var error = (steps.size() > 1 ? step + ": " : "") + result.error();
                return failed(changedData ? Reply.unknown(error) : result.withError(error));
            }
            changedData |= !step.safe();
        }
        return this;
    }

    HttpConversation failed(Reply failure) {
        reply = failure.withError(redacted(failure.error()));
        return this;
    }

    private Reply accept(HttpStep step, HttpAnswer answer) {
        answers.add(answer);
        var loggingIn = plan.login().contains(step);
        if (!loggingIn
                && (redirectsToLogin(step, answer)
                        || plan.loggedOut().filter(answer.body()::contains).isPresent())) {
            loggedOut = true;
            return Reply.fail("HTTP " + answer.status() + ", which asks for a login");
        }
        notFound = plan.read()
                .filter(read -> read.request().equals(step))
                .filter(read -> HttpOnce.notFound(answer.status())
                        || read.notFound()
                                .filter(check ->
                                        check.mismatch(answer, values.key()).isEmpty())
                                .isPresent())
                .isPresent();
        if (notFound) {
            return Reply.fail(HttpOnce.said(answer.status(), answer.body()));
        }
        var mismatch = step.mismatch(answer, values.key());
        if (mismatch.isPresent()) {
            loggedOut = NOT_LOGGED_IN.contains(answer.status()) || (step.safe() && answer.status() / 100 == 3);
            // The body of an accepted login has tokens that are not known yet.
            var error = answer.status() < 400 && loggingIn
                    ? "HTTP " + answer.status() + " does not match 'expect'"
                    : mismatch.get();
            // An answer that is no refusal, such as a redirect or a 5xx, may follow a write that was stored.
            return HttpOnce.refuses(answer.status(), answer.body()) ? Reply.fail(error) : Reply.unknown(error);
        }
        answer.cookies()
                .forEach(cookie -> values.cookies()
                        .compute(cookie.name(), (name, old) -> cookie.deleted() ? null : cookie.value()));
        for (var save : step.saves().entrySet()) {
            var value = save.getValue().from(answer);
            if (value.isEmpty() || value.get().length() > LONGEST_VALUE) {
                var keys = answer.json().propertyNames();
                return Reply.unknown("HTTP " + answer.status() + " has "
                        + (value.isEmpty() ? "no value" : "over " + LONGEST_VALUE + " characters") + " for "
                        + save.getValue() + (keys.isEmpty() ? "" : " (its keys: " + Words.first(10, keys) + ")"));
            }
            values.values().put(save.getKey(), value.get());
        }
        return Reply.ok("", 0);
    }

    /** A form acknowledges a write with a redirect too, so the status alone would make a lost session look like lost data. */
    private boolean redirectsToLogin(HttpStep step, HttpAnswer answer) {
        var location = answer.headers().get("Location");
        var target = answer.status() / 100 == 3 && location != null ? root.resolve(location) : null;
        if (target == null) {
            return false;
        }
        // An application with a single path, such as /index.php, tells its pages apart by the query.
        var sharedPath =
                target.encodedPath().equals("/") || target.encodedPath().equals(step.pathWithoutQuery());
        var untilSubmitted = plan.login().stream().takeWhile(HttpStep::safe).count() + 1;
        return plan.login().stream()
                .limit(untilSubmitted)
                .map(page -> root.resolve(page.path()))
                .filter(page -> page != null && page.encodedPath().equals(target.encodedPath()))
                .anyMatch(page -> !sharedPath
                        || (page.querySize() > 0
                                && page.queryParameterNames().stream()
                                        .allMatch(name -> target.queryParameterValues(name)
                                                .equals(page.queryParameterValues(name)))));
    }

    /** Whether this login ended with a redirect to its own form. */
    boolean returnedToLogin() {
        return redirectsToLogin(plan.poll().get(0), lastAnswer());
    }

    /** OK if every request got its expected response. */
    public Reply reply() {
        return reply;
    }

    /** Whether the server treated the client as not logged in. */
    boolean loggedOut() {
        return loggedOut;
    }

    /** Whether it was the read of a record, and the server said that there is none. */
    boolean notFound() {
        return notFound;
    }

    List<HttpAnswer> answers() {
        return answers;
    }

    public HttpAnswer lastAnswer() {
        return answers.isEmpty() ? HttpAnswer.NONE : answers.getLast();
    }

    public RequestValues values() {
        return values;
    }

    /** The start of the last response, for a report. */
    String quoted() {
        if (lastAnswer().redirect().isPresent()) {
            return redacted(lastAnswer().brief());
        }
        return HttpOnce.said(
                lastAnswer().status(), Reply.oneLine(redacted(lastAnswer().body())));
    }

    /** Any saved value or cookie may be a credential, unless the client derived it from its key. */
    Stream<String> tokens() {
        var derived = FreshValue.all(values.key());
        return Stream.of(
                        values.values().values().stream(),
                        values.cookies().values().stream(),
                        lastAnswer().cookies().stream().map(HttpAnswer.SetCookie::value))
                .flatMap(some -> some)
                .filter(value -> value.length() >= SHORTEST_TOKEN && !derived.containsValue(value));
    }

    String redacted(String text) {
        return secrets.of(
                new Redaction(tokens().flatMap(SecretMask::spellings).distinct().toList()).of(text));
    }
}
