package aeterna.chaos.custom.connect;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol.Authentication;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointSpec.Credentials;
import aeterna.chaos.client.Routes;
import aeterna.chaos.client.TlsSettings;
import aeterna.chaos.client.http.ClientHeader;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.ClientSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.commons.lang3.StringUtils;

/** Completes a client's settings with the values in its Secrets. Errors name Secrets and keys, and never quote values. */
public final class ClientSecrets {
    private final BiFunction<String, String, Map<String, String>> secrets;
    private final Function<String, Map<String, String>> plainValues;
    private final String namespace;
    private final ClientSpec client;

    /** Each Secret is read once, so that a certificate and its key match even while they are being renewed. */
    private final Map<String, Map<String, String>> read = new HashMap<>();

    /**
     * @param secrets the decoded data of a Secret, by namespace and name; empty if it does not exist
     * @param namespace the stack's namespace
     */
    public ClientSecrets(BiFunction<String, String, Map<String, String>> secrets, String namespace, ClientSpec client) {
        this(secrets, name -> Map.of(), namespace, client);
    }

    /** @param plainValues those of a ConfigMap or a workload in the stack's namespace, by {@code KIND/NAME}; empty if it does not exist */
    ClientSecrets(
            BiFunction<String, String, Map<String, String>> secrets,
            Function<String, Map<String, String>> plainValues,
            String namespace,
            ClientSpec client) {
        this.secrets = secrets;
        this.plainValues = plainValues;
        this.namespace = namespace;
        this.client = client;
    }

    /** The settings for connecting to this host and port. */
    public EndpointSpec endpoint(String address) {
        var headers = new HashMap<String, String>();
        var hidden = new ArrayList<String>();
        ClientHeader.of(client.arguments()).forEach((name, header) -> {
            var token = header.source().map(this::token);
            headers.put(name, token.map(value -> header.with(name, value)).orElse(header.text()));
            // The value may begin with its scheme, and a server quotes only the rest.
            token.ifPresent(value -> hidden.addAll(List.of(value, value.substring(value.lastIndexOf(' ') + 1))));
        });
        var credentials = credentials(client.arguments());
        credentials.ifPresent(found -> hidden.addAll(List.of(found.password(), found.basic())));
        var sentinel = sentinelCredentials(client.arguments());
        sentinel.ifPresent(found -> hidden.add(found.password()));
        return new EndpointSpec(
                client.name(),
                address,
                client.address().path(),
                client.deadline(),
                credentials,
                client.tls().map(this::tls),
                headers,
                client.arguments().toString(),
                hidden,
                Routes.DIRECT,
                sentinel,
                client.arguments().places());
    }

    /** Throws a {@link Problem} if the client's Secret lacks a key of its login. */
    public void requireLogin() {
        credentials(client.arguments());
    }

    private Optional<Credentials> sentinelCredentials(Arguments keys) {
        return keys.has(ClientKeys.SENTINEL_SECRET)
                ? Optional.of(new Credentials(
                        keys.find(ClientKeys.SENTINEL_USERNAME).orElse(""),
                        value(keys, ClientKeys.SENTINEL_SECRET, ClientKeys.SENTINEL_PASSWORD_KEY)))
                : Optional.empty();
    }

    /** A value from a file usually ends with a line break. */
    private String token(Arguments header) {
        var token = value(header, ClientHeader.SECRET, ClientHeader.KEY).strip();
        if (token.isEmpty() || !token.matches(ClientHeader.PRINTABLE)) {
            throw header.problem(
                    ClientHeader.SECRET,
                    "the key '" + header.get(ClientHeader.KEY) + "' of the Secret '" + header.get(ClientHeader.SECRET)
                            + "' is " + (token.isEmpty() ? "empty" : "not printable ASCII"),
                    "A header needs one line of text.");
        }
        return token;
    }

    private TlsSettings tls(Arguments tls) {
        var serverName =
                tls.find(ClientKeys.SERVER_NAME).orElse(client.address().host());
        var ca = pem(tls, ClientKeys.CA, ClientKeys.CA_KEY);
        validate(new TlsSettings(serverName, true, ca, "", ""), tls, ClientKeys.CA);
        var settings = new TlsSettings(
                serverName,
                tls.get(ClientKeys.VERIFY),
                ca,
                pem(tls, ClientKeys.CERTIFICATE, ClientKeys.CERTIFICATE_KEY),
                pem(tls, ClientKeys.CERTIFICATE, ClientKeys.PRIVATE_KEY_KEY));
        validate(settings, tls, ClientKeys.CERTIFICATE);
        return settings;
    }

    /** An empty CA must not select the default trust store. */
    private String pem(Arguments tls, Key<String> secret, Key<String> key) {
        var text = tls.has(secret) ? value(tls, secret, key) : "";
        if (tls.has(secret) && text.isBlank()) {
            throw unusable(tls, secret, "the key '" + tls.get(key) + "' is empty");
        }
        return text;
    }

    private static void validate(TlsSettings settings, Arguments tls, Key<String> secret) {
        try {
            if (tls.has(secret)) {
                settings.socketFactory();
            }
        } catch (IllegalArgumentException invalid) {
            throw unusable(tls, secret, invalid.getMessage());
        }
    }

    private static Problem unusable(Arguments tls, Key<String> secret, String reason) {
        return tls.problem(
                secret,
                "cannot use the Secret '" + tls.get(secret) + "' for TLS: " + reason,
                "Store PEM certificates, and an unencrypted PEM key.");
    }

    private Optional<Credentials> credentials(Arguments keys) {
        var authentication = client.protocol().authentication();
        var fixed = keys.find(ClientKeys.USERNAME);
        var secret = client.secret();
        var owner = keys.find(ClientKeys.CONFIG_MAP)
                .map(name -> "ConfigMap/" + name)
                .or(() -> keys.find(ClientKeys.CREDENTIALS_FROM));
        var configured = owner.map(plainValues);
        if (secret.isEmpty() && configured.isEmpty()) {
            if (fixed.isEmpty() && authentication == Authentication.REQUIRED) {
                throw client.problem(
                        "the client '" + client.name() + "' has no credentials",
                        "Add secret: NAME, for a Secret with the keys username and password.");
            }
            // The parser accepts a user name without a Secret only with a client certificate.
            return fixed.map(username -> new Credentials(username, ""));
        }
        var named = authentication != Authentication.PASSWORD
                || keys.has(ClientKeys.USERNAME_KEY)
                || configured
                        .orElseGet(() -> data(secret.orElseThrow()))
                        .containsKey(keys.get(ClientKeys.USERNAME_KEY));
        Function<Key<String>, String> entry = key -> configured
                .map(data -> entry(
                        data,
                        StringUtils.substringBefore(owner.get(), "/"),
                        name(owner.get()),
                        keys,
                        ClientKeys.loginSources(keys).get(0),
                        key))
                .orElseGet(() -> value(keys, ClientKeys.SECRET, key));
        return Optional.of(new Credentials(
                fixed.orElseGet(() -> named ? entry.apply(ClientKeys.USERNAME_KEY) : ""),
                entry.apply(ClientKeys.PASSWORD_KEY)));
    }

    private String value(Arguments keys, Key<String> secretName, Key<String> keyName) {
        var secret = client.secretNames().get(keys.get(secretName));
        return entry(data(secret), "Secret", secret, keys, secretName, keyName);
    }

    private String entry(
            Map<String, String> data,
            String kind,
            String object,
            Arguments keys,
            Key<String> source,
            Key<String> keyName) {
        var key = keys.get(keyName);
        if (!data.containsKey(key)) {
            throw keys.problem(
                    source,
                    "no " + kind + " '" + name(object) + "' with the key '" + key + "' exists in the namespace "
                            + namespace(object)
                            + (data.isEmpty()
                                    ? ""
                                    : " (its keys: " + String.join(", ", new TreeSet<>(data.keySet())) + ")"),
                    "Check '" + source + "'. For another key, set '" + keyName + "'.");
        }
        return data.get(key);
    }

    private Map<String, String> data(String secret) {
        return read.computeIfAbsent(secret, unread -> secrets.apply(namespace(secret), name(secret)));
    }

    private String namespace(String secret) {
        return secret.contains("/") ? secret.substring(0, secret.indexOf('/')) : namespace;
    }

    private static String name(String secret) {
        return secret.substring(secret.indexOf('/') + 1);
    }
}
