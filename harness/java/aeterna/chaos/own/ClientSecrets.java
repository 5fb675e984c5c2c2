package aeterna.chaos.own;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.SqlEndpoint.Login;
import aeterna.chaos.client.TlsSettings;
import aeterna.chaos.client.Transport;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Completes a client's endpoint with the values in its Secrets. Errors name Secrets and keys, and never quote values. */
final class ClientSecrets {
    private static final String CREDENTIALS =
            "Check 'secret'. For other key names, set 'passwordKey' and 'usernameKey'.";

    private final Cluster cluster;
    private final String namespace;
    private final ClientSpec client;

    /** Each Secret is read once, so that a certificate and its key match even while they are being renewed. */
    private final Map<String, Map<String, String>> read = new HashMap<>();

    /** @param namespace the stack's namespace */
    ClientSecrets(Cluster cluster, String namespace, ClientSpec client) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.client = client;
    }

    EndpointSpec endpoint(String address) {
        var headers = new HashMap<String, String>();
        var secrets = new ArrayList<String>();
        for (var header : client.connection().secretHeaders()) {
            var token = token(header.value());
            headers.put(header.name(), header.prefix() + token);
            secrets.add(token);
            // The value may begin with its scheme, and a server quotes only the rest.
            secrets.add(token.substring(token.lastIndexOf(' ') + 1));
        }
        var login = Optional.<Login>empty();
        switch (client.protocol()) {
            case POSTGRES -> login = Optional.of(databaseLogin());
            case REDIS -> login = client.secret().map(this::redisLogin);
            default ->
                client.secret().ifPresent(name -> {
                    var pair = username(name) + ":" + password(name);
                    var basic = Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
                    headers.put("Authorization", "Basic " + basic);
                    secrets.add(basic);
                    secrets.add(password(name));
                });
        }
        return new EndpointSpec(
                client.name(),
                client.protocol(),
                address,
                client.dialogue(headers),
                login,
                client.exchange(),
                client.deadline(),
                new Transport(
                        client.connection().tls().map(this::tls),
                        client.connection().http2(),
                        secrets));
    }

    /** A value from a file usually ends with a line break. */
    private String token(SecretKeyRef reference) {
        var token = value(reference, "key").strip();
        if (token.isEmpty() || !token.matches(ClientHeaders.PRINTABLE)) {
            throw reference
                    .place()
                    .problem(
                            "the key '" + reference.key() + "' of the Secret '" + reference.secret() + "' is "
                                    + (token.isEmpty() ? "empty" : "not printable ASCII"),
                            "A header needs one line of text.");
        }
        return token;
    }

    private TlsSettings tls(ClientTls tls) {
        var ca = tls.ca().map(key -> pem(key, "caKey")).orElse("");
        tls.ca().ifPresent(key -> validate(new TlsSettings(tls.serverName(), true, ca, "", ""), key));
        var settings = new TlsSettings(
                tls.serverName(),
                tls.verify(),
                ca,
                tls.certificate().map(key -> pem(key, "certificateKey")).orElse(""),
                tls.privateKey().map(key -> pem(key, "privateKeyKey")).orElse(""));
        tls.certificate().ifPresent(key -> validate(settings, key));
        return settings;
    }

    /** An empty CA must not select the default trust store. */
    private String pem(SecretKeyRef reference, String setting) {
        var text = value(reference, setting);
        if (text.isBlank()) {
            throw unusable(reference, "the key '" + reference.key() + "' is empty");
        }
        return text;
    }

    private static void validate(TlsSettings settings, SecretKeyRef source) {
        try {
            settings.validate();
        } catch (IllegalArgumentException invalid) {
            throw unusable(source, invalid.getMessage());
        }
    }

    private static Problem unusable(SecretKeyRef source, String reason) {
        return source.place()
                .problem(
                        "cannot use the Secret '" + source.secret() + "' for TLS: " + reason,
                        "Store PEM certificates, and an unencrypted PEM key.");
    }

    /** Redis often has a password and no user name. */
    private Login redisLogin(String name) {
        var credentials = client.credentials();
        var named = credentials.usernameKey().isPresent()
                || credentials.username().isPresent()
                || data(name).containsKey("username");
        return new Login(named ? username(name) : "", password(name), "");
    }

    /** The parser accepts a user name without a Secret only with a client certificate. */
    private Login databaseLogin() {
        return client.secret()
                .map(name -> new Login(username(name), password(name), client.path()))
                .or(() -> client.credentials().username().map(user -> new Login(user, "", client.path())))
                .orElseThrow(() -> client.place()
                        .problem(
                                "the client '" + client.name() + "' has no credentials",
                                "Add secret: NAME, for a Secret with the keys username and password."));
    }

    private String username(String name) {
        var credentials = client.credentials();
        return credentials
                .username()
                .orElseGet(
                        () -> value(name, credentials.usernameKey().orElse("username"), client.place(), CREDENTIALS));
    }

    private String password(String name) {
        return value(name, client.credentials().passwordKey(), client.place(), CREDENTIALS);
    }

    private String value(SecretKeyRef reference, String setting) {
        return value(
                reference.secret(),
                reference.key(),
                reference.place(),
                "Check the Secret's name. For another key, set '" + setting + "'.");
    }

    private String value(String secret, String key, Yaml place, String remedy) {
        var data = data(secret);
        if (!data.containsKey(key)) {
            throw place.problem(
                    "no Secret '" + name(secret) + "' with the key '" + key + "' exists in the namespace "
                            + namespace(secret)
                            + (data.isEmpty()
                                    ? ""
                                    : " (its keys: " + String.join(", ", new TreeSet<>(data.keySet())) + ")"),
                    remedy);
        }
        return new String(Base64.getDecoder().decode(data.get(key)), StandardCharsets.UTF_8);
    }

    private Map<String, String> data(String secret) {
        return read.computeIfAbsent(
                secret,
                unread -> cluster.manifest("v1", "Secret", namespace(secret), name(secret))
                        .map(found -> found.textsAt("data"))
                        .orElse(Map.of()));
    }

    private String namespace(String secret) {
        return secret.contains("/") ? secret.substring(0, secret.indexOf('/')) : namespace;
    }

    private static String name(String secret) {
        return secret.substring(secret.indexOf('/') + 1);
    }
}
