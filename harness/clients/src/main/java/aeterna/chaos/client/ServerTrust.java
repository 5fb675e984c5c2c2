package aeterna.chaos.client;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Verifies a server's certificate with Java's trust manager, unless verification is off, and explains a rejection. */
final class ServerTrust extends X509ExtendedTrustManager {
    private final TlsSettings settings;
    private final X509ExtendedTrustManager standard;

    ServerTrust(TlsSettings settings) throws GeneralSecurityException, IOException {
        this.settings = settings;
        KeyStore trusted = null;
        if (!settings.ca().isEmpty()) {
            trusted = TlsSockets.emptyStore();
            for (var certificate : Pem.certificates(settings.ca(), "the CA certificate")) {
                trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
            }
        }
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        standard = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    /** The socket's parameters make the standard trust manager check the name too. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        var session = socket instanceof SSLSocket secure ? secure.getHandshakeSession() : null;
        verify(
                chain,
                session == null ? settings.serverName() : session.getPeerHost(),
                () -> standard.checkServerTrusted(chain, authType, socket));
    }

    private interface TrustCheck {
        void run() throws CertificateException;
    }

    private void verify(X509Certificate[] chain, String host, TrustCheck check) throws CertificateException {
        if (!settings.verify()) {
            return;
        }
        try {
            check.run();
        } catch (CertificateException rejected) {
            throw new CertificateException(reason(chain[0], host, rejected), rejected);
        }
    }

    private String reason(X509Certificate certificate, String host, CertificateException rejected)
            throws CertificateException {
        if (rejected.getCause() instanceof CertPathBuilderException) {
            return "the server's certificate has the untrusted issuer " + certificate.getIssuerX500Principal()
                    + ". Set tls.ca to the Secret with that CA";
        }
        Collection<List<?>> alternatives =
                Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
        if (String.valueOf(rejected.getMessage()).startsWith("No ") && !alternatives.isEmpty()) {
            return "the server's certificate is not valid for " + host
                    + (settings.serverName().equals(host)
                            ? ". Set tls.serverName to one of its names: "
                            : ", which the server advertises. Add that name to the certificate, or advertise one of its names: ")
                    + alternatives.stream()
                            .map(name -> String.valueOf(name.get(1)))
                            .collect(Collectors.joining(", "));
        }
        return "the server's certificate, which is valid until "
                + certificate.getNotAfter().toInstant() + ", was rejected: " + rejected.getMessage();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        verify(chain, engine.getPeerHost(), () -> standard.checkServerTrusted(chain, authType, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        standard.checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        standard.checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        standard.checkClientTrusted(chain, authType, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        standard.checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return standard.getAcceptedIssuers();
    }
}
