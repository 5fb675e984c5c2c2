package aeterna.chaos.client.http;

import aeterna.chaos.client.ExpectedAnswer;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.http.HttpStep.ResponseCheck;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the requests of an HTTP client. */
final class HttpStepKeys {
    static final List<String> CREDENTIALS = List.of("username", "password");

    /** All requests of a write share one deadline. */
    private static final int MOST_STEPS = 10;

    private static final ValueType<String> SCALAR =
            ValueType.custom("string", "{'type': ['string', 'number', 'boolean']}", Yaml::text);

    private static final Key<String> GET = Key.optional(
            "get", ValueType.text(), "The path of a GET. A string in place of the mapping means the same.");
    private static final Key<String> POST = Key.optional("post", ValueType.text(), "The body of a POST.");
    private static final Key<String> PUT = Key.optional("put", ValueType.text(), "The body of a PUT.");
    private static final Key<String> METHOD = Key.optional(
            "method",
            ValueType.text()
                    .where(text -> text.matches("[A-Za-z]+"), "Use a method such as PATCH.")
                    .map(text -> text.toUpperCase(Locale.ROOT)),
            "Any method. The default with `body` or `form` is POST.");
    private static final Key<String> BODY = Key.optional("body", ValueType.text(), "The body for that method.");
    private static final Key<Map<String, String>> FORM =
            Key.optional("form", ValueType.mapOf(SCALAR), "The fields of a URL-encoded form.");
    private static final Key<String> TO = Key.optional(
            "to", ValueType.text(), "The path, if it is not the client's. It starts with `/` or with a saved URL.");
    private static final Key<Map<String, String>> HEADERS =
            Key.optional("headers", ValueType.mapOf(SCALAR), "Headers for this request only.");
    private static final Key<ResponseCheck> EXPECT =
            Key.optional("expect", expect(399, HttpProtocol.template(Placeholder.values())), "The expected response.");

    private static final Key<Capture> JSON_PATH =
            Key.optional("jsonpath", ValueType.text().map(Capture::jsonPath), "A JSONPath.");
    private static final Key<Capture> HEADER =
            Key.optional("header", ValueType.text().map(Capture::header), "A response header.");
    private static final Key<Capture> COOKIE =
            Key.optional("cookie", ValueType.text().map(Capture::cookie), "A cookie that the response sets.");
    private static final Key<Pattern> REGEX = Key.optional(
            "regex",
            ValueType.text()
                    .map(Pattern::compile)
                    .where(
                            pattern -> pattern.matcher("").groupCount() == 1,
                            "Put the value to save in one pair of parentheses."),
            "A pattern with one group. Alone, it searches the body.");
    private static final Key<Map<String, Capture>> SAVE = Key.optional(
            "save",
            ValueType.mapOf(JSON_PATH
                    .type()
                    .orMapping(
                            ValueType.mapping(JSON_PATH, HEADER, COOKIE, REGEX).map(HttpStepKeys::capture))),
            "Values for later requests, by name. Each is a JSONPath,"
                    + " `{header: NAME}`, `{cookie: NAME}` or `{regex: PATTERN}`."
                    + " `regex` can also narrow a `jsonpath`, `header` or `cookie`.");

    /** A request needs one of these. */
    private static final List<Key<?>> ACTIONS = List.of(GET, POST, PUT, METHOD, BODY, FORM);

    private static final ValueType<Arguments> MAPPING = ValueType.mapping(
                    GET, POST, PUT, METHOD, BODY, FORM, TO, HEADERS, EXPECT, SAVE)
            .withSchema("{'anyOf': "
                    + ACTIONS.stream()
                            .map(key -> "{'required': ['" + key + "']}")
                            .toList() + "}");

    /** Its placeholders depend on the earlier requests, so {@link #read} checks it further. */
    static final ValueType<Object> REQUEST =
            ValueType.text().<Object>map(path -> path).orMapping(MAPPING.map(keys -> keys));

    private final String clientPath;
    private final Set<String> names = new HashSet<>();

    /** @param credentials whether the client has a user name and a password */
    HttpStepKeys(String clientPath, boolean credentials) {
        this.clientPath = clientPath;
        names.addAll(credentials ? CREDENTIALS : List.of());
    }

    /** The credentials, and the values that the requests so far have saved. */
    Set<String> names() {
        return names;
    }

    /** The requests under a key; none if it is not set. They can use what earlier requests have saved. */
    List<HttpStep> read(Arguments client, Key<?> key, List<Placeholder> allowed) {
        if (!client.has(key)) {
            return List.of();
        }
        var value = client.place(key);
        var requests = value.isList() ? value.list() : List.of(value);
        if (requests.isEmpty() || requests.size() > MOST_STEPS) {
            throw value.problem(
                    "'" + key + "' has " + requests.size() + " requests", "Specify 1 to " + MOST_STEPS + ".");
        }
        var steps = new ArrayList<HttpStep>();
        for (var request : requests) {
            steps.add(
                    request.isMapping()
                            ? step(key, request, allowed)
                            : HttpStep.of("GET", path(request, allowed), Optional.empty(), ExpectedAnswer.SUCCESS));
        }
        return steps;
    }

    private HttpStep step(Key<?> key, Yaml request, List<Placeholder> allowed) {
        var keys = MAPPING.read(request);
        atMostOne(keys, GET, POST, PUT, METHOD);
        atMostOne(keys, GET, POST, PUT, BODY, FORM);
        atMostOne(keys, GET, TO);
        if (ACTIONS.stream().noneMatch(keys::has)) {
            throw request.problem(
                    "'" + key + "' needs 'get', 'post', 'put', 'form' or 'method'",
                    "Specify one of them, such as post: '${id}'.");
        }
        var method = keys.find(METHOD).orElse(keys.has(GET) ? "GET" : keys.has(PUT) ? "PUT" : "POST");
        if (method.matches("GET|HEAD") && (keys.has(BODY) || keys.has(FORM))) {
            throw keys.problem(
                    METHOD, "a " + method + " request cannot have a body", "Put the values in the path's query.");
        }
        Stream.of(FORM, HEADERS)
                .filter(keys::has)
                .flatMap(map -> keys.place(map).map().values().stream())
                .forEach(value -> template(value, allowed));
        ClientHeader.validate(keys, true);
        var step = new HttpStep(
                method,
                Stream.of(GET, TO)
                        .filter(keys::has)
                        .findFirst()
                        .map(path -> path(keys.place(path), allowed))
                        .orElse(clientPath),
                Stream.of(POST, PUT, BODY)
                        .filter(keys::has)
                        .findFirst()
                        .map(body -> template(keys.place(body), allowed)),
                keys.find(FORM).orElse(Map.of()),
                keys.find(HEADERS).orElse(Map.of()),
                keys.find(EXPECT),
                keys.find(SAVE).orElse(Map.of()));
        for (var name : step.saves().keySet()) {
            if (!name.matches("[A-Za-z][\\w-]*")
                    || CREDENTIALS.contains(name)
                    || !Placeholder.in("${" + name + "}").isEmpty()) {
                throw keys.place(SAVE)
                        .key(name)
                        .problem(
                                "a value cannot be saved as '" + name + "'",
                                "Use a word that is not a built-in placeholder, such as item.");
            }
            names.add(name);
        }
        return step;
    }

    private String template(Yaml value, List<Placeholder> allowed) {
        for (var name : Placeholder.names(value.text())) {
            if (!names.contains(name)) {
                throw value.problem(
                        "unknown placeholder ${" + name + "}",
                        CREDENTIALS.contains(name)
                                ? "Name the Secret with the credentials under 'secret'."
                                : "Save it in an earlier request, as in save: {item: $.id}. Defined here: "
                                        + Stream.concat(
                                                        allowed.stream().map(Placeholder::toString),
                                                        names.stream().map(known -> "${" + known + "}"))
                                                .sorted()
                                                .reduce((one, other) -> one + ", " + other)
                                                .orElse("none")
                                        + ". For literal text, write $${" + name + "}.");
            }
        }
        return ValueType.at(value, () -> Placeholder.allowOnly(value.text(), allowed, names));
    }

    private String path(Yaml value, List<Placeholder> allowed) {
        var path = template(value, allowed);
        return names.stream().anyMatch(name -> path.startsWith("${" + name + "}"))
                ? path
                : ValueType.at(value, () -> HttpProtocol.path(path));
    }

    private static void atMostOne(Arguments keys, Key<?>... choices) {
        var given = Stream.of(choices).filter(keys::has).toList();
        if (given.size() > 1) {
            throw keys.problem(
                    given.get(1),
                    "both '" + given.get(0) + "' and '" + given.get(1) + "' are set",
                    "Keep one of them.");
        }
    }

    private static Capture capture(Arguments keys) {
        atMostOne(keys, JSON_PATH, HEADER, COOKIE);
        var source = Stream.of(JSON_PATH, HEADER, COOKIE)
                .flatMap(key -> keys.find(key).stream())
                .findFirst();
        return source.filter(any -> !keys.has(REGEX))
                .orElseGet(() -> source.orElseGet(Capture::body).matching(keys.get(REGEX)));
    }

    static ValueType<ResponseCheck> expect(int maxStatus, ValueType<String> text) {
        var status = Key.optional(
                "status",
                ValueType.integer(200, maxStatus).named("200 to " + maxStatus),
                "The exact status code, instead of any 2xx.");
        var body = Key.optional("body", text, "Text that the body must contain.");
        var without = Key.optional("without", text, "Text that it must not contain.");
        var header = Key.optional(
                "header",
                ValueType.mapOf(SCALAR.map(Pattern::compile)),
                "For each header name, a regular expression that its value must contain.");
        var type = ValueType.mapping(status, body, without, header)
                .withSchema("{'minProperties': 1}")
                .checkedFirst(value -> {
                    if (!value.isMapping() || value.map().isEmpty()) {
                        throw value.problem(
                                "'expect' has neither a status nor a body",
                                "Write expect: {status: 200, body: TEXT}. Either key is optional.");
                    }
                });
        return type.map(expect -> new ResponseCheck(
                new ExpectedAnswer(
                        expect.find(status).orElse(0), expect.find(body).orElse("")),
                expect.find(without),
                expect.find(header).orElse(Map.of())));
    }
}
