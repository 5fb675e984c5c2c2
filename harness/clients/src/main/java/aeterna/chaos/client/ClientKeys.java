package aeterna.chaos.client;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.WorkloadKinds;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys that several protocols take. */
public final class ClientKeys {
    public static final ValueType<String> SECRET_NAME = unquoted(
            "([a-z0-9][a-z0-9-]*/)?[a-z0-9][a-z0-9.-]*",
            "the name of a Secret",
            "Use NAME, or NAMESPACE/NAME for a Secret in another namespace.");
    static final ValueType<String> SECRET_KEY =
            unquoted("[\\w.-]+", "a key of a Secret", "Use letters, digits, dashes, underscores and dots.");

    public static final Key<String> SECRET = Key.optional("secret", SECRET_NAME, "The Secret with the credentials.");
    public static final Key<String> CONFIG_MAP = Key.optional(
            "configMap",
            unquoted("[a-z0-9][a-z0-9.-]*", "the name of a ConfigMap", "Name one in the stack's namespace."),
            "The ConfigMap with the credentials, instead of `secret`. Only on a testbed.");
    public static final Key<String> CREDENTIALS_FROM = Key.optional(
            "credentialsFrom",
            unquoted(
                    "(" + String.join("|", WorkloadKinds.ALL) + ")/[a-z0-9][a-z0-9.-]*",
                    "a workload",
                    "Name a Deployment, StatefulSet or DaemonSet in the stack's namespace, such as StatefulSet/db."),
            "The workload with the credentials in plain text, as `KIND/NAME`, instead of `secret`."
                    + " `passwordKey` names a variable, `requirepass` or `default_pass`. Only on a testbed.");

    public static final Key<String> USERNAME =
            Key.optional("username", ValueType.text(), "A fixed user name, if the Secret has none.");
    public static final Key<String> USERNAME_KEY = secretKey("usernameKey", "the user name", "username");
    public static final Key<String> PASSWORD_KEY = secretKey("passwordKey", "the password", "password");

    public static final Key<String> SENTINEL_SECRET = Key.optional(
            "sentinelSecret", SECRET_NAME, "The Secret with Sentinel's password, if it is not that of the servers.");
    public static final Key<String> SENTINEL_USERNAME = Key.optional(
            "sentinelUsername", ValueType.text(), "The user name for Sentinel, unless it is the default user.");
    public static final Key<String> SENTINEL_PASSWORD_KEY =
            secretKey("sentinelPasswordKey", "Sentinel's password", "password");

    public static final Key<Duration> EXPIRY = Key.optional(
            "expiry",
            ValueType.duration(),
            "How long the store keeps a write, if it deletes data by design. Needs `noDataLoss`.");

    public static final Key<Boolean> RISK_REPLICATION = Key.optional(
                    "riskReplication",
                    ValueType.flag(),
                    "`true` consents to writes that can stop the database's replication in an existing cluster.")
            .withDefault("false");

    public static final Key<Boolean> UNCHECKED_WRITES = Key.optional(
                    "uncheckedWrites",
                    ValueType.flag(),
                    "`true` consents to continuous writes in an existing cluster, for a client that is not under `noDataLoss`.")
            .withDefault("false");

    public static final Key<Boolean> RECONNECT_ON_ERROR = Key.optional(
                    "reconnectOnError",
                    ValueType.flag(),
                    "`true` closes a reused connection after any [error reply](#reused-connections). Set it only if your library does so.")
            .withDefault("false");

    public static final Key<String> CA = Key.optional(
            "ca", SECRET_NAME, "The Secret with the certificates to trust instead of Java's default trust store.");
    public static final Key<String> CA_KEY = secretKey("caKey", "those certificates", "ca.crt");
    public static final Key<String> SERVER_NAME = Key.optional(
            "serverName",
            ValueType.text().map(ClientKeys::serverName),
            "The name for SNI, certificate verification and the default `Host` header; by default, the host in the address.");
    public static final Key<Boolean> VERIFY = Key.optional(
                    "verify", ValueType.flag(), "`false` accepts any server certificate.")
            .withDefault("true");
    public static final Key<String> CERTIFICATE = Key.optional(
            "clientCertificate",
            SECRET_NAME,
            "The Secret with the client's certificate and its unencrypted private key (PKCS #8, PKCS #1 or SEC 1).");
    public static final Key<String> CERTIFICATE_KEY = secretKey("certificateKey", "the certificate", "tls.crt");
    public static final Key<String> PRIVATE_KEY_KEY = secretKey("privateKeyKey", "the private key", "tls.key");

    /** The value of {@code tls: true}. */
    public static final Arguments DEFAULT_TLS = Arguments.parse("{}", List.of());

    /** Its value is empty for {@code tls: false}. */
    public static final Key<Optional<Arguments>> TLS = Key.optional(
            "tls",
            ValueType.custom("boolean", "{'type': 'boolean'}", ClientKeys::tlsFlag)
                    .orMapping(ValueType.mapping(
                                    CA, CA_KEY, SERVER_NAME, VERIFY, CERTIFICATE, CERTIFICATE_KEY, PRIVATE_KEY_KEY)
                            .map(ClientKeys::tlsMapping)),
            "TLS settings, or `true` for TLS with the default settings.");

    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    private ClientKeys() {}

    /** The keys with which a client names the object that has its credentials. It can have only one of them. */
    public static List<Key<String>> loginSources(Arguments client) {
        return Stream.of(SECRET, CONFIG_MAP, CREDENTIALS_FROM)
                .filter(client::has)
                .toList();
    }

    /** Rejects keys that have no effect without credentials. */
    public static void requireLogin(Arguments client, Key<?>... keys) {
        if (loginSources(client).isEmpty()) {
            requireWith(client, SECRET, keys);
        }
    }

    /** Rejects keys that have no effect without another. */
    public static void requireWith(Arguments arguments, Key<?> required, Key<?>... keys) {
        for (var key : keys) {
            if (arguments.has(key) && !arguments.has(required)) {
                throw arguments.problem(
                        key,
                        "'" + key + "' has no effect without '" + required + "'",
                        "Add '" + required + "', or remove '" + key + "'.");
            }
        }
    }

    public static boolean isServerName(String name) {
        return name.length() <= 253 && name.matches(LABEL + "(\\." + LABEL + ")*");
    }

    public static Key<String> secretKey(String name, String content, String byDefault) {
        return Key.optional(name, SECRET_KEY, "The key of " + content + " in the Secret.")
                .withDefault(byDefault);
    }

    /** An invalid value is not quoted, because it may be the credential itself. */
    private static ValueType<String> unquoted(String pattern, String what, String remedy) {
        return ValueType.custom(
                "string",
                "{'type': 'string'}",
                value -> value.textAt()
                        .filter(text -> text.matches(pattern))
                        .orElseThrow(() -> value.problem("this is not " + what, remedy)));
    }

    private static Optional<Arguments> tlsFlag(Yaml value) {
        if (!value.textAt().orElse("").matches("(?i)true|false")) {
            throw value.problem("invalid value for 'tls'", "Use true, or a mapping such as {ca: SECRET}.");
        }
        return Boolean.parseBoolean(value.text()) ? Optional.of(DEFAULT_TLS) : Optional.empty();
    }

    private static Optional<Arguments> tlsMapping(Arguments tls) {
        requireWith(tls, CA, CA_KEY);
        requireWith(tls, CERTIFICATE, CERTIFICATE_KEY, PRIVATE_KEY_KEY);
        if (!tls.get(VERIFY) && tls.has(CA)) {
            throw tls.problem(CA, "'ca' has no effect with verify: false", "Remove one of them.");
        }
        return Optional.of(tls);
    }

    private static String serverName(String text) {
        var name = text.toLowerCase(Locale.ROOT);
        if (!isServerName(name)) {
            throw new Problem(
                    "invalid server name '" + text + "'",
                    "Use a DNS name without a port or a wildcard, such as shop.example.com.");
        }
        return name;
    }
}
