package aeterna.chaos.client;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the PEM text of a TLS Secret. Its {@link IllegalArgumentException}s never quote that text. */
final class Pem {
    private static final Pattern CERTIFICATE = Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END");
    private static final Pattern KEY = Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([^-]*)-----END");

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final int INTEGER = 0x02;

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
        var block = KEY.matcher(text);
        if (!block.find()) {
            throw new IllegalArgumentException(
                    text.contains("ENCRYPTED")
                            ? "the private key is encrypted"
                            : "the private key is not in PEM format");
        }
        try {
            var key = Base64.getMimeDecoder().decode(block.group(2));
            var pkcs8 = block.group(1) == null
                    ? key
                    : der(SEQUENCE, der(INTEGER, new byte[1]), algorithm(certified), der(OCTET_STRING, key));
            return KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    "the private key is not a valid " + certified.getAlgorithm() + " key, as its certificate requires",
                    malformed);
        }
    }

    /** The AlgorithmIdentifier with which a public key begins. A PKCS #8 key has the same one. */
    private static byte[] algorithm(PublicKey key) {
        var encoded = key.getEncoded();
        var start = 2 + (encoded[1] < 0 ? encoded[1] & 0x7F : 0);
        return Arrays.copyOfRange(encoded, start, start + 2 + encoded[start + 1]);
    }

    private static byte[] der(int tag, byte[]... parts) {
        var length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        var value = new ByteArrayOutputStream();
        value.write(tag);
        if (length > 0xFF) {
            value.write(0x82);
            value.write(length >> 8);
        } else if (length > 0x7F) {
            value.write(0x81);
        }
        value.write(length);
        Arrays.stream(parts).forEach(value::writeBytes);
        return value.toByteArray();
    }
}
