package aeterna.chaos.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;

/** Reads the PEM text of a TLS Secret. Its {@link IllegalArgumentException}s never quote that text. */
final class Pem {
    private static final Pattern CERTIFICATE = Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END");

    private static final String ENCRYPTED = "ENCRYPTED";

    private Pem() {}

    /** @param what names the text in errors, such as {@code the CA} */
    static List<Certificate> certificates(String text, String what) {
        var all = new ArrayList<Certificate>();
        try {
            var factory = CertificateFactory.getInstance("X.509");
            for (var block = CERTIFICATE.matcher(text); block.find(); ) {
                all.add(factory.generateCertificate(
                        new ByteArrayInputStream(Base64.getMimeDecoder().decode(block.group(1)))));
            }
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            throw new IllegalArgumentException(what + " is not a valid X.509 certificate", malformed);
        }
        if (all.isEmpty()) {
            throw new IllegalArgumentException(what + " is not in PEM format");
        }
        return all;
    }

    /** Reads PKCS #8, and also PKCS #1 and SEC 1, which cert-manager writes and Java cannot read. */
    static PrivateKey privateKey(String text, PublicKey certified) {
        try (var parser = new PEMParser(new StringReader(text))) {
            for (Object block; (block = parser.readObject()) != null; ) {
                var key = block instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : block;
                if (key instanceof PrivateKeyInfo pkcs8) {
                    return KeyFactory.getInstance(certified.getAlgorithm())
                            .generatePrivate(new PKCS8EncodedKeySpec(pkcs8.getEncoded()));
                }
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException | IllegalStateException malformed) {
            if (!text.contains(ENCRYPTED)) {
                throw new IllegalArgumentException(
                        "the private key is not a valid " + certified.getAlgorithm()
                                + " key, as its certificate requires",
                        malformed);
            }
        }
        throw new IllegalArgumentException(
                text.contains(ENCRYPTED) ? "the private key is encrypted" : "the private key is not in PEM format");
    }
}
