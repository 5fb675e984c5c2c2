package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.STABLE;

import javax.net.ssl.SSLSocketFactory;
import org.apiguardian.api.API;

/**
 * The TLS configuration of a client. Certificates and the key are PEM text.
 *
 * @param serverName the name that is sent by SNI, and that the server's certificate must have
 * @param verify whether the server's certificate and name are verified
 * @param ca the trusted certificates; empty for Java's default trust store
 * @param certificate the client's certificate chain; empty if it has none
 * @param privateKey the key of that certificate
 */
@API(status = STABLE)
public record TlsSettings(String serverName, boolean verify, String ca, String certificate, String privateKey) {
    /**
     * A factory that adds TLS to connected sockets. It verifies the server name, not the address.
     *
     * @throws IllegalArgumentException if a certificate or the key is invalid; its message does not quote them
     */
    public SSLSocketFactory socketFactory() {
        return new TlsSockets(this);
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "TLS for " + serverName;
    }
}
