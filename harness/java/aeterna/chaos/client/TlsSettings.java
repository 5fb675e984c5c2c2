package aeterna.chaos.client;

/**
 * The TLS configuration of a client. Certificates and the key are PEM text.
 *
 * @param serverName the name that is sent by SNI, and that the server's certificate must have
 * @param verify whether the server's certificate and name are verified
 * @param ca the trusted certificates; empty for Java's default trust store
 * @param certificate the client's certificate chain; empty if it has none
 * @param privateKey the key of that certificate
 */
public record TlsSettings(String serverName, boolean verify, String ca, String certificate, String privateKey) {
    /**
     * Checks that the certificates and the key can be used.
     *
     * @throws IllegalArgumentException if not; its message does not quote them
     */
    public void validate() {
        var unused = new TlsSockets(this);
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "TLS for " + serverName;
    }
}
