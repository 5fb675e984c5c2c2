package aeterna.chaos.client;

import java.util.List;
import java.util.Optional;

/**
 * How a client's requests are carried.
 *
 * @param tls empty for plain text
 * @param http2 whether HTTP requests use HTTP/2 instead of HTTP/1.1
 * @param secrets the credentials in its requests, which are removed from errors because a server may quote them
 */
public record Transport(Optional<TlsSettings> tls, boolean http2, List<String> secrets) {
    /** Plain text, and HTTP/1.1. */
    public static final Transport PLAIN = new Transport(Optional.empty(), false, List.of());

    public Transport {
        secrets = List.copyOf(secrets);
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return tls.map(TlsSettings::toString).orElse("plain text") + (http2 ? ", HTTP/2" : "");
    }
}
