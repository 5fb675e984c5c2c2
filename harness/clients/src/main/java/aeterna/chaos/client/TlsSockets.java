package aeterna.chaos.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import tools.jackson.databind.json.JsonMapper;

/**
 * Adds TLS to connected sockets, for every protocol. The handshake verifies the configured server name and not the address, which on a
 * testbed is a node port. Public because the PostgreSQL driver creates it by name. Thread-safe.
 */
public final class TlsSockets extends SSLSocketFactory {
    private final String serverName;
    private final ServerTrust trust;
    private final SSLContext context;
    private final SSLSocketFactory sockets;

    /** @param settings {@link TlsSettings} as JSON, because the PostgreSQL driver passes only text */
    public TlsSockets(String settings) {
        this(JsonMapper.shared().readValue(settings, TlsSettings.class));
    }

    public TlsSockets(TlsSettings settings) {
        serverName = settings.serverName();
        try {
            trust = new ServerTrust(settings);
            context = SSLContext.getInstance("TLS");
            context.init(identity(settings), new TrustManager[] {trust}, null);
            sockets = context.getSocketFactory();
        } catch (GeneralSecurityException | IOException unusable) {
            throw new IllegalArgumentException("TLS cannot be set up: " + unusable.getMessage(), unusable);
        }
    }

    private TlsSockets(TlsSockets other, String serverName) {
        this.serverName = serverName;
        trust = other.trust;
        context = other.context;
        sockets = other.sockets;
    }

    /** The same TLS for a member of a store. Drivers send and verify the host that it advertises, and not the Service's name. */
    public TlsSockets forAdvertised(String host) {
        return new TlsSockets(this, host.replaceFirst("\\.$", ""));
    }

    public static boolean isAddress(String host) {
        return host.matches("[\\d.]+|.*:.*");
    }

    private static KeyManager[] identity(TlsSettings settings) throws GeneralSecurityException, IOException {
        if (settings.certificate().isEmpty()) {
            return new KeyManager[0];
        }
        var chain = Pem.certificates(settings.certificate(), "the client certificate");
        var store = emptyStore();
        var password = new char[0];
        store.setKeyEntry(
                "client",
                Pem.privateKey(settings.privateKey(), chain.get(0).getPublicKey()),
                password,
                chain.toArray(Certificate[]::new));
        var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, password);
        return factory.getKeyManagers();
    }

    /** It exists only in memory. PKCS #12 would derive an encryption key for every PostgreSQL connection. */
    static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    public X509TrustManager trust() {
        return trust;
    }

    /** Completes the handshake within the socket's timeout, and closes the socket if that fails. */
    public Socket secure(Socket connected) throws IOException {
        try {
            var socket = createSocket(connected, serverName, connected.getPort(), true);
            socket.startHandshake();
            return socket;
        } catch (IOException failed) {
            connected.close();
            throw failed;
        }
    }

    @Override
    public SSLSocket createSocket(Socket connected, String host, int port, boolean autoClose) throws IOException {
        // A handshake ends with several small writes, which would wait 40 ms for a delayed acknowledgement.
        connected.setTcpNoDelay(true);
        var socket = (SSLSocket) sockets.createSocket(connected, serverName, port, autoClose);
        socket.setSSLParameters(named(socket.getSSLParameters()));
        return socket;
    }

    /** The same TLS for a driver that uses channels. */
    public SSLEngine engine(int port) {
        var engine = context.createSSLEngine(serverName, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(named(engine.getSSLParameters()));
        return engine;
    }

    private SSLParameters named(SSLParameters parameters) {
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        // SNI allows neither IP addresses nor underscores.
        if (!isAddress(serverName) && !serverName.contains("_")) {
            parameters.setServerNames(List.of(new SNIHostName(serverName)));
        }
        return parameters;
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return secure(new Socket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return secure(new Socket(host, port, local, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return secure(new Socket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return secure(new Socket(host, port, local, localPort));
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return sockets.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return sockets.getSupportedCipherSuites();
    }
}
