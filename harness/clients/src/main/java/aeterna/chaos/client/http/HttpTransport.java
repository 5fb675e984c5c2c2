package aeterna.chaos.client.http;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.Redaction;
import aeterna.chaos.client.TlsSockets;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import okhttp3.ConnectionSpec;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Response;

/**
 * TLS and the HTTP version for OkHttp. An endpoint creates it once, so that its certificates are parsed once.
 *
 * @param simulation answers in place of the network
 */
public record HttpTransport(
        Optional<TlsSockets> tls, boolean http2, Redaction redaction, Optional<Interceptor> simulation) {
    public static final HttpTransport PLAIN =
            new HttpTransport(Optional.empty(), false, new Redaction(List.of()), Optional.empty());

    public static HttpTransport of(EndpointSpec client, boolean http2) {
        return new HttpTransport(
                client.tls().map(TlsSockets::new), http2, new Redaction(client.secrets()), Optional.empty());
    }

    /** The client's headers, with those for its credentials and its server name. */
    public static Map<String, String> headers(EndpointSpec client) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(client.headers());
        // A server that has several certificates expects the same name in the handshake and in the request.
        client.tls().ifPresent(tls -> headers.putIfAbsent("Host", tls.serverName()));
        client.credentials().ifPresent(credentials -> headers.put("Authorization", "Basic " + credentials.basic()));
        return headers;
    }

    /** The URL of a host and port. */
    public String url(String address) {
        return (tls.isPresent() ? "https://" : "http://") + address;
    }

    OkHttpClient.Builder builder() {
        var builder = new OkHttpClient.Builder();
        simulation.ifPresent(builder::addInterceptor);
        if (tls.isEmpty()) {
            // Without a TLS specification, OkHttp does not load the default trust store.
            return builder.connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                    .protocols(List.of(http2 ? Protocol.H2_PRIOR_KNOWLEDGE : Protocol.HTTP_1_1));
        }
        builder.connectionSpecs(List.of(ConnectionSpec.MODERN_TLS))
                .sslSocketFactory(tls.get(), tls.get().trust())
                // The handshake has verified the server name. OkHttp would compare the certificate with the address.
                .hostnameVerifier((address, session) -> true);
        return http2
                ? builder.protocols(List.of(Protocol.HTTP_2, Protocol.HTTP_1_1))
                        .addNetworkInterceptor(HttpTransport::requireHttp2)
                : builder.protocols(List.of(Protocol.HTTP_1_1));
    }

    /** OkHttp always offers HTTP/1.1 as well. */
    private static Response requireHttp2(Interceptor.Chain chain) throws IOException {
        if (chain.connection().protocol() != Protocol.HTTP_2) {
            throw new ProtocolException("the server does not offer HTTP/2");
        }
        return chain.proceed(chain.request());
    }
}
