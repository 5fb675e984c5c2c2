package aeterna.chaos.draft;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.manifest.ConfigReference;
import aeterna.chaos.yaml.YamlText;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Proposes the {@code tls} key of a client, from the Secret with the server's certificate. It sends no login to an unverified server. */
final class DraftTls {
    private DraftTls() {}

    /** For the certificate that the Service's pods mount. */
    static ClientDraft addTo(ClientDraft draft, DraftService service) {
        var manifests = service.manifests();
        return service.pods().stream()
                .flatMap(pods -> ConfigReference.in(pods.pod()))
                .filter(reference -> reference.field().equals("secret"))
                .map(reference -> reference.name().text())
                .filter(secret -> secret.matches("[a-z0-9][a-z0-9.-]*"))
                .filter(secret -> isCertificate(manifests, secret) || secret.matches(".*(tls|ssl|cert|crt).*"))
                .min(Comparator.comparing((String secret) -> !isCertificate(manifests, secret))
                        .thenComparing(secret -> secret.contains("client")))
                .map(secret -> addTo(draft, manifests, secret))
                .orElseGet(() -> withoutCertificate(draft));
    }

    /** Such a server usually signs its own certificate, which the kubelet's probes do not verify either. */
    private static ClientDraft withoutCertificate(ClientDraft draft) {
        return !draft.protocol().name().matches("https|grpc")
                        || draft.settings().stream()
                                .anyMatch(setting -> setting.key().matches("secret|configMap|headers"))
                ? draft.withYaml("tls", "true")
                        .guessed("a public CA signs the certificate; otherwise use {ca: SECRET} or {verify: false}")
                : draft.withYaml("tls", "{verify: false}").guessed("the server signs its own certificate");
    }

    /** For the certificate in a Secret. */
    static ClientDraft addTo(ClientDraft draft, ManifestIndex manifests, String secret) {
        var service = draft.service();
        var names = manifests
                .certificate(secret)
                .map(requested -> requested.textListAt("spec", "dnsNames"))
                .orElseGet(() -> names(data(manifests, secret).getOrDefault("tls.crt", "")));
        var serverName = names.stream()
                .map(name -> name.replaceFirst("^\\*", service))
                .filter(ClientKeys::isServerName)
                .min(Comparator.comparing((String name) -> !name.equals(service))
                        .thenComparing(name -> !name.startsWith(service + ".")));
        var trust = trusting(manifests, secret).orElse("ca: " + YamlText.of(secret));
        var otherName =
                serverName.filter(name -> !name.equals(service)).map(name -> ", serverName: " + YamlText.of(name));
        var secured = draft.withYaml("tls", "{" + trust + otherName.orElse("") + "}");
        return secured.guessed(
                serverName.isPresent()
                        ? "the Secret with the server's CA"
                        : "the Secret with the server's CA, and a certificate for '" + service
                                + "'; otherwise add serverName");
    }

    private static boolean isCertificate(ManifestIndex manifests, String secret) {
        return manifests.certificate(secret).isPresent()
                || data(manifests, secret).containsKey("tls.crt");
    }

    /** The keys of {@code tls} that trust the certificate in a Secret; empty if the manifests do not contain it. */
    static Optional<String> trusting(ManifestIndex manifests, String secret) {
        var data = data(manifests, secret);
        // Without a CA, the client trusts the server's own certificate.
        return Optional.of("ca: " + YamlText.of(secret) + (data.containsKey("ca.crt") ? "" : ", caKey: tls.crt"))
                .filter(keys -> data.containsKey("tls.crt"));
    }

    private static Map<String, String> data(ManifestIndex manifests, String secret) {
        return manifests.data("Secret", secret);
    }

    private static List<String> names(String pem) {
        try {
            var certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1)));
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(names -> names.stream().map(name -> String.valueOf(name.get(1))))
                    .toList();
        } catch (CertificateException placeholder) {
            return List.of();
        }
    }
}
