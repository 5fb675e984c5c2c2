package aeterna.chaos.client.http;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.TemplateEndpoint.Write;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses the keys of an HTTP client into its requests, and checks that they fit together. */
public final class HttpPlanKeys {
    /** A server could echo a value that the read sends, so reads have only these. */
    static final List<Placeholder> KEY_FORMS =
            List.of(Placeholder.ID, Placeholder.UUID, Placeholder.INT, Placeholder.LETTERS);

    private static final ValueType<HttpStep.ResponseCheck> RESPONSE =
            HttpStepKeys.expect(599, HttpProtocol.template(Placeholder.ID));
    static final Key<HttpStep.ResponseCheck> EXPECT = Key.optional(
            "expect",
            ValueType.custom(
                            "`usual`",
                            "{'const': 'usual'}",
                            value -> value.is("usual") ? HttpStep.ResponseCheck.USUAL : RESPONSE.read(value))
                    .orMapping(RESPONSE),
            "The expected response to a GET of the path. `usual` accepts the status from before the fault, such as a redirect or 404,"
                    + " but never 429 or 5xx.");
    static final Key<?> LOGIN = Key.optional(
            "login",
            ValueType.listOf(HttpStepKeys.REQUEST).named("requests"),
            "One request or a list, with the keys of `read`. All other requests use its cookies and saved values.");
    static final Key<String> LOGGED_OUT = Key.optional(
            "loggedOut",
            ValueType.text(),
            "Text in a response that shows that the session has ended, if its status does not.");
    static final Key<Duration> LOGIN_EVERY = Key.optional(
                    "loginEvery",
                    ValueType.duration()
                            .where(time -> time.toSeconds() >= 1 && time.toSeconds() <= 60, "Specify 1s to 1m."),
                    "The interval of the logins that are measured, from 1 s to 1 min. Raise it if the application limits logins.")
            .withDefault("10s");
    static final Key<?> WRITE = Key.optional(
            "write", LOGIN.type(), "The requests that write one record, in the same form. They share cookies.");
    public static final Key<?> READ = Key.optional(
            "read",
            LOGIN.type(),
            "The request that returns a written record, or a list that has it. Without `write`, it replaces the GET of the path,"
                    + " and can be several requests, such as a page and then its script.");
    static final Key<HttpStep.ResponseCheck> NOT_FOUND = Key.optional(
            "notFound",
            RESPONSE,
            "The response to `read` for a missing record, if it is an error other than 404 or 410.");
    static final Key<String> STORED = Key.optional(
            "stored",
            ValueType.text(),
            "Text in the response to `read` that shows that the record exists, if that response does not contain the key.");
    static final Key<Integer> MENTIONS = Key.optional(
            "mentions",
            ValueType.custom(
                    "1 to 999, or `any`",
                    "{'anyOf': [{'type': 'integer', 'minimum': 1, 'maximum': 999}, {'const': 'any'}]}",
                    HttpPlanKeys::mentions),
            "How often the response to `read` contains one stored value; by default, learned from the first"
                    + " writes. `any` turns the duplicate count off.");

    static final Key<List<String>> IGNORE = Key.optional(
            "ignore",
            ValueType.listOf(ValueType.text()),
            "The names of a record's fields that the application changes by itself. All other fields are still compared.");

    private HttpPlanKeys() {}

    /** The keys of one request. */
    public static List<Key<?>> requestKeys() {
        return HttpStepKeys.REQUEST.keys();
    }

    /** The requests without anything from Secrets. Throws a {@link Problem} for those that cannot work. */
    static HttpPlan plan(String path, Arguments client) {
        var steps =
                new HttpStepKeys("/" + path, !ClientKeys.loginSources(client).isEmpty());
        var keyForms = client.has(WRITE) ? KEY_FORMS : List.<Placeholder>of();
        var login = steps.read(client, LOGIN, KEY_FORMS);
        var headers = new HashMap<String, String>();
        ClientHeader.of(client)
                .forEach((name, header) -> headers.put(
                        name,
                        ValueType.at(
                                client.place(ClientHeader.HEADERS).key(name),
                                () -> Placeholder.allowOnly(header.text(), keyForms, steps.names()))));
        Placeholder.allowOnly(path, KEY_FORMS, steps.names());
        var write = steps.read(client, WRITE, List.of(Placeholder.values()));
        var read = steps.read(client, READ, keyForms);
        var poll = new HttpStep("GET", "/" + path, Optional.empty(), Map.of(), Map.of(), client.find(EXPECT), Map.of());
        var plan = new HttpPlan(
                write.isEmpty() && !read.isEmpty() ? read : List.of(poll),
                login,
                write,
                read.stream()
                        .limit(write.isEmpty() ? 0 : 1)
                        .findFirst()
                        .map(request -> new HttpPlan.RecordRead(
                                request,
                                client.find(STORED),
                                client.find(MENTIONS).orElse(0),
                                client.has(ClientKeys.EXPIRY),
                                client.find(NOT_FOUND),
                                client.find(IGNORE).orElse(List.of()))),
                headers,
                Map.of(),
                Map.of(),
                client.find(LOGGED_OUT),
                client.get(LOGIN_EVERY));
        rejectIgnored(client, plan, read);
        plan.read().ifPresent(any -> requireKey(client, plan));
        return plan;
    }

    /** The same with the client's credentials. They are sent by basic authentication, unless a request contains the password. */
    public static HttpPlan plan(EndpointSpec client, Arguments keys) {
        var plan = plan(client.path(), keys);
        var headers = HttpTransport.headers(client);
        var login = plan.login();
        var sendsPassword = used(plan).contains("password");
        if (client.credentials().isPresent() && (sendsPassword || !login.isEmpty())) {
            var basic = headers.remove("Authorization");
            headers.putAll(client.headers());
            login = sendsPassword
                    ? login
                    : login.stream().map(step -> authorized(step, basic)).toList();
        }
        var credentials = client.credentials()
                .map(known -> Map.of("username", known.username(), "password", known.password()))
                .orElse(Map.of());
        return new HttpPlan(
                plan.poll(),
                login,
                plan.write(),
                plan.read(),
                headers,
                credentials,
                client.places(),
                plan.loggedOut(),
                plan.loginEvery());
    }

    private static HttpStep authorized(HttpStep step, String basic) {
        var headers = new HashMap<>(step.headers());
        headers.putIfAbsent("Authorization", basic);
        return new HttpStep(step.method(), step.path(), step.body(), step.form(), headers, step.expect(), step.saves());
    }

    private static List<String> used(HttpPlan plan) {
        var steps = Stream.of(
                        plan.poll().stream(),
                        plan.login().stream(),
                        plan.write().stream(),
                        plan.read().map(HttpPlan.RecordRead::request).stream())
                .flatMap(some -> some);
        return Stream.concat(steps.map(HttpStep::templates), plan.headers().values().stream())
                .flatMap(text -> Placeholder.names(text).stream())
                .toList();
    }

    private static void rejectIgnored(Arguments client, HttpPlan plan, List<HttpStep> read) {
        ClientKeys.requireWith(client, WRITE, MENTIONS, STORED, NOT_FOUND, ClientKeys.UNCHECKED_WRITES);
        ClientKeys.requireWith(client, READ, MENTIONS, STORED, NOT_FOUND);
        if (client.has(WRITE) || !ApiKeys.generatesWrites(client)) {
            ClientKeys.requireWith(client, WRITE, IGNORE);
            ClientKeys.requireWith(client, READ, IGNORE);
        }
        ClientKeys.requireWith(client, LOGIN, LOGGED_OUT, LOGIN_EVERY);
        if (!read.isEmpty() && !client.has(WRITE) && client.has(EXPECT)) {
            throw client.problem(
                    EXPECT,
                    "'expect' has no effect, because 'read' replaces the GET of the path",
                    "Move it into 'read'.");
        }
        if (read.size() > 1 && client.has(WRITE)) {
            throw client.problem(
                    READ,
                    "with 'write', 'read' is the one request that returns a written record",
                    "Move the other requests to the 'read' of a client without 'write'.");
        }
        if (!read.isEmpty() && !read.getLast().saves().isEmpty()) {
            throw client.problem(
                    READ, "no request follows the last one of 'read', so it cannot save a value", "Remove 'save'.");
        }
        for (var key : List.of(LOGIN, WRITE, READ)) {
            for (var step : key == LOGIN ? plan.login() : key == WRITE ? plan.write() : read) {
                for (var name : step.saves().keySet()) {
                    if (!used(plan).contains(name)) {
                        throw client.problem(
                                key,
                                "no request uses the saved value '" + name + "'",
                                "Put ${" + name
                                        + "} in a header, a path or a body. To check a header, use 'expect.header'.");
                    }
                }
            }
        }
    }

    private static void requireKey(Arguments client, HttpPlan plan) {
        var sent = plan.sentBy(plan.write());
        var key = sent.stream().filter(KEY_FORMS::contains).findFirst();
        var bySavedValue = !plan.savedForRead().isEmpty();
        if ((sent.isEmpty() && !client.has(STORED)) || (key.isEmpty() && !bySavedValue)) {
            throw client.problem(
                    WRITE,
                    "the write does not contain ${id}",
                    "Put ${id}, ${uuid}, ${int} or ${letters} in the body or the path, where the key belongs.");
        }
        if (client.has(STORED) && (sent.contains(Placeholder.VALUE) || client.has(MENTIONS))) {
            throw client.problem(
                    STORED, "with 'stored', neither ${value} nor 'mentions' is checked", "Keep only one of them.");
        }
        var read = plan.read().orElseThrow().request();
        var asked = plan.sentBy(List.of(read));
        if (asked.isEmpty() && !bySavedValue) {
            throw client.problem(
                    READ,
                    (read.safe() ? "the path '" + read.path() + "'" : "the read") + " does not contain "
                            + key.orElseThrow(),
                    "Specify the request that returns a written value, such as \"/orders/" + key.orElseThrow()
                            + "\", or use a value that the write saves.");
        }
        for (var form : asked) {
            if (!sent.contains(form)) {
                throw client.problem(
                        READ,
                        "the read asks for " + form + ", which the write does not send",
                        "Use " + key.orElse(form) + " in both.");
            }
        }
    }

    private static int mentions(Yaml value) {
        if (!value.text().matches("any|[1-9][0-9]{0,2}")) {
            throw value.problem(
                    "invalid value '" + value.text() + "' for 'mentions'",
                    "Specify how often the response to 'read' contains one stored value, such as 2, or 'any' if that"
                            + " varies.");
        }
        return value.text().equals("any") ? Write.ANY_MENTIONS : Integer.parseInt(value.text());
    }
}
