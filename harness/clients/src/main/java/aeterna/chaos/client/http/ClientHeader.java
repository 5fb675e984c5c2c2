package aeterna.chaos.client.http;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A value under a client's {@code headers}.
 *
 * @param text the value, or the prefix of the value from the Secret
 * @param source has {@link #SECRET} and {@link #KEY}; empty for a fixed value
 */
public record ClientHeader(String text, Optional<Arguments> source) {
    public static final String PRINTABLE = "[\\t -~]*";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^}]*}");

    public static final Key<String> SECRET = Key.required(
            "secret",
            ClientKeys.SECRET_NAME,
            "The Secret with the header's value. White space around the value is removed.");
    public static final Key<String> KEY = ClientKeys.secretKey("key", "the value", "token");
    private static final Key<String> PREFIX = Key.optional(
            "prefix",
            ValueType.text(),
            "Text before the value. In `Authorization`, a single word such as `Bearer` is followed by a space.");

    public static final ValueType<ClientHeader> VALUE = ValueType.custom(
                    "string",
                    "{'type': ['string', 'number', 'boolean']}",
                    value -> new ClientHeader(value.text(), Optional.empty()))
            .orMapping(ValueType.mapping(SECRET, KEY, PREFIX)
                    .map(source -> new ClientHeader(source.find(PREFIX).orElse(""), Optional.of(source))));
    public static final Key<Map<String, ClientHeader>> HEADERS = Key.optional(
            "headers",
            ValueType.mapOf(VALUE),
            "Headers for every request, as printable ASCII or from a Secret. `Content-Length` and `Transfer-Encoding` cannot be set.");

    /** A client's headers, by name. */
    public static Map<String, ClientHeader> of(Arguments client) {
        return client.find(HEADERS).orElse(Map.of());
    }

    /** Rejects the headers that no protocol can send. */
    public static void validate(Arguments client, ClientProtocol protocol) {
        validate(client, protocol instanceof HttpProtocol);
    }

    static void validate(Arguments client, boolean placeholders) {
        var seen = new HashSet<String>();
        of(client).forEach((name, header) -> {
            var key = client.place(HEADERS).key(name);
            if (!name.matches("[A-Za-z0-9!#$%&'*+.^_`|~-]+")) {
                throw key.problem("invalid header name '" + name + "'", "Use letters, digits and dashes.");
            }
            if (!header.text().matches(PRINTABLE)) {
                throw key.problem(
                        "the value of the header '" + name + "' is not printable ASCII",
                        "Percent-encode other characters, and remove line breaks.");
            }
            var placeholder = PLACEHOLDER.matcher(header.text());
            if (!placeholders && placeholder.find()) {
                throw key.problem(
                        placeholder.group() + " is not replaced in headers",
                        "Only HTTP clients do that. For a value from a Secret, write {secret: NAME}.");
            }
            if (!seen.add(name.toLowerCase(Locale.ROOT))) {
                throw key.problem("the header '" + name + "' is set twice", "Keep one. Header names ignore case.");
            }
            if (client.has(ClientKeys.SECRET)
                    && name.equalsIgnoreCase("Authorization")
                    && Placeholder.names(header.text()).isEmpty()) {
                throw key.problem("both 'secret' and the header '" + name + "' are set", "Keep one of them.");
            }
        });
        rejectManaged(client, "content-length|transfer-encoding");
    }

    public static void rejectManaged(Arguments client, String names) {
        reject(client, names, name -> "the client sets the header '" + name + "' itself");
    }

    /** OkHttp would drop these headers silently. */
    public static void rejectHttp1Only(Arguments client) {
        reject(
                client,
                "connection|keep-alive|proxy-connection|upgrade",
                name -> "HTTP/2 does not allow the header '" + name + "'");
    }

    private static void reject(Arguments client, String names, UnaryOperator<String> reason) {
        for (var name : of(client).keySet()) {
            if (name.matches("(?i)" + names)) {
                throw client.place(HEADERS).key(name).problem(reason.apply(name), "Remove it.");
            }
        }
    }

    /** The complete value. An authentication scheme is always followed by a space, which YAML drops unless it is quoted. */
    public String with(String name, String secret) {
        return text + (name.equalsIgnoreCase("Authorization") && text.matches("[A-Za-z]+") ? " " : "") + secret;
    }
}
