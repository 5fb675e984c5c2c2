package aeterna.chaos.own;

import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.own.ClientConnection.SecretHeader;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The {@code headers} key of a client: fixed values, and values from Secrets. */
record ClientHeaders(Map<String, String> fixed, List<SecretHeader> secret) {
    static final Set<String> SECRET_KEYS = Set.of("secret", "key", "prefix");
    static final String PRINTABLE = "[\\t -~]*";

    /** The HTTP client sets these itself. */
    private static final Set<String> MANAGED = Set.of("content-length", "transfer-encoding");

    /** HTTP/2 has no such headers, and the HTTP client would drop them. */
    private static final Set<String> HTTP1_ONLY = Set.of("connection", "keep-alive", "proxy-connection", "upgrade");

    private static final Set<String> MANAGED_BY_GRPC = Set.of("content-type", "te");

    /** @param namespace the stack's namespace; empty if the file's value is invalid */
    static ClientHeaders read(Section client, Protocol protocol, boolean http2, Optional<String> namespace) {
        var fixed = new HashMap<String, String>();
        var secret = new ArrayList<SecretHeader>();
        var seen = new HashSet<String>();
        client.find("headers")
                .ifPresent(headers -> headers.map().forEach((name, value) -> {
                    var lower = name.toLowerCase(Locale.ROOT);
                    var key = headers.key(name);
                    if (!lower.matches("[a-z0-9!#$%&'*+.^_`|~-]+")) {
                        throw key.problem("invalid header name '" + name + "'", "Use letters, digits and dashes.");
                    }
                    if (value.isMapping()) {
                        secret.add(fromSecret(name, Section.of(value, SECRET_KEYS), namespace));
                    } else {
                        fixed.put(name, text(name, value));
                    }
                    if (!seen.add(lower)) {
                        throw key.problem(
                                "the header '" + name + "' is set twice", "Keep one. Header names ignore case.");
                    }
                    if (MANAGED.contains(lower) || (protocol == Protocol.GRPC && MANAGED_BY_GRPC.contains(lower))) {
                        throw key.problem("the client sets the header '" + name + "' itself", "Remove it.");
                    }
                    if ((http2 || protocol == Protocol.GRPC) && HTTP1_ONLY.contains(lower)) {
                        throw key.problem("HTTP/2 does not allow the header '" + name + "'", "Remove it.");
                    }
                    if (client.has("secret") && lower.equals("authorization")) {
                        throw key.problem("both 'secret' and the header '" + name + "' are set", "Keep one of them.");
                    }
                }));
        return new ClientHeaders(fixed, secret);
    }

    private static SecretHeader fromSecret(String name, Section header, Optional<String> namespace) {
        var secret = header.get("secret");
        return new SecretHeader(
                name,
                header.find("prefix")
                        .map(prefix -> text(name, prefix))
                        // An authentication scheme is always followed by a space, which YAML drops unless it is quoted.
                        .map(prefix -> name.equalsIgnoreCase("Authorization") && prefix.matches("[A-Za-z]+")
                                ? prefix + " "
                                : prefix)
                        .orElse(""),
                new SecretKeyRef(
                        SecretKeyRef.name(secret, namespace),
                        header.find("key").map(SecretKeyRef::key).orElse("token"),
                        secret));
    }

    private static String text(String name, Yaml value) {
        if (!value.text().matches(PRINTABLE)) {
            throw value.problem(
                    "the value of the header '" + name + "' is not printable ASCII",
                    "Percent-encode other characters, and remove line breaks.");
        }
        if (value.text().contains(TemplateEndpoint.ID)) {
            throw value.problem(
                    TemplateEndpoint.ID + " is not replaced in headers",
                    "Use it in the body or the path of the write.");
        }
        return value.text();
    }
}
