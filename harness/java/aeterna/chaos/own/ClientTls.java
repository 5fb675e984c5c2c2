package aeterna.chaos.own;

import aeterna.chaos.yaml.Yaml;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The {@code tls} key of a client.
 *
 * @param serverName the name for SNI and for verification
 * @param verify whether the server's certificate is verified
 * @param ca the trusted certificates; empty for Java's default trust store
 * @param certificate the client certificate, if any
 * @param privateKey its key; present if the certificate is
 */
public record ClientTls(
        String serverName,
        boolean verify,
        Optional<SecretKeyRef> ca,
        Optional<SecretKeyRef> certificate,
        Optional<SecretKeyRef> privateKey) {
    static final Set<String> KEYS =
            Set.of("ca", "caKey", "serverName", "verify", "clientCertificate", "certificateKey", "privateKeyKey");

    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    /** @param namespace the stack's namespace; empty if the file's value is invalid */
    static Optional<ClientTls> read(Section client, ClientAddress address, Optional<String> namespace) {
        var value = client.find("tls");
        if (value.filter(Yaml::isMapping).isPresent()) {
            return Optional.of(read(Section.of(value.get(), KEYS), address.host(), namespace));
        }
        if (value.isPresent() && !value.get().textAt().orElse("").matches("(?i)true|false")) {
            throw value.get().problem("invalid value for 'tls'", "Use true, or a mapping such as {ca: SECRET}.");
        }
        var enabled = value.map(ClientSection::flag).orElse(address.tls());
        if (!enabled && address.tls()) {
            throw value.orElseThrow()
                    .problem(
                            "'tls' is false, but the client's protocol requires TLS",
                            "Remove it. To skip verification, use tls: {verify: false}.");
        }
        return enabled
                ? Optional.of(new ClientTls(address.host(), true, Optional.empty(), Optional.empty(), Optional.empty()))
                : Optional.empty();
    }

    private static ClientTls read(Section tls, String host, Optional<String> namespace) {
        ClientSection.requireWith(tls, "ca", "caKey");
        ClientSection.requireWith(tls, "clientCertificate", "certificateKey", "privateKeyKey");
        var verify = tls.find("verify").map(ClientSection::flag).orElse(true);
        if (!verify && tls.has("ca")) {
            throw tls.get("ca").problem("'ca' has no effect with verify: false", "Remove one of them.");
        }
        return new ClientTls(
                tls.find("serverName").map(ClientTls::serverName).orElse(host),
                verify,
                reference(tls, "ca", "caKey", "ca.crt", namespace),
                reference(tls, "clientCertificate", "certificateKey", "tls.crt", namespace),
                reference(tls, "clientCertificate", "privateKeyKey", "tls.key", namespace));
    }

    private static Optional<SecretKeyRef> reference(
            Section tls, String secret, String key, String defaultKey, Optional<String> namespace) {
        return tls.find(secret)
                .map(name -> new SecretKeyRef(
                        SecretKeyRef.name(name, namespace),
                        tls.find(key).map(SecretKeyRef::key).orElse(defaultKey),
                        name));
    }

    static boolean isServerName(String name) {
        return name.length() <= 253 && name.matches(LABEL + "(\\." + LABEL + ")*");
    }

    private static String serverName(Yaml value) {
        var name = value.text().toLowerCase(Locale.ROOT);
        if (!isServerName(name)) {
            throw value.problem(
                    "invalid server name '" + value.text() + "'",
                    "Use a DNS name without a port or a wildcard, such as shop.example.com.");
        }
        return name;
    }

    Stream<SecretKeyRef> references() {
        return Stream.of(ca, certificate, privateKey).flatMap(Optional::stream);
    }

    ClientTls renamed(UnaryOperator<String> names) {
        return new ClientTls(
                serverName,
                verify,
                ca.map(key -> key.renamed(names)),
                certificate.map(key -> key.renamed(names)),
                privateKey.map(key -> key.renamed(names)));
    }
}
