package aeterna.chaos.process;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import okhttp3.OkHttpClient;

/** Applies HTTP_PROXY, HTTPS_PROXY and NO_PROXY, in upper or lower case, to the harness's downloads. */
public final class ProxyVariables extends ProxySelector {
    private final Map<String, ProxyServer> byScheme = new TreeMap<>();
    private final Direct direct;

    /**
     * @throws aeterna.chaos.model.Problem when one of them cannot be read; it shows no password
     */
    public ProxyVariables(Map<String, String> environment) {
        for (var scheme : List.of("http", "https")) {
            var name = scheme.toUpperCase(Locale.ROOT) + "_PROXY";
            either(environment, name).ifPresent(value -> byScheme.put(scheme, ProxyServer.of(name, value)));
        }
        direct = Direct.of(either(environment, "NO_PROXY").orElse(""));
    }

    private static Optional<String> either(Map<String, String> environment, String name) {
        return Stream.of(name, name.toLowerCase(Locale.ROOT))
                .map(either -> environment.getOrDefault(either, ""))
                .filter(value -> !value.isBlank())
                .findFirst();
    }

    public static ProxyVariables ofProcess() {
        return new ProxyVariables(System.getenv());
    }

    /** An HTTP client that uses these proxies. */
    public OkHttpClient.Builder client() {
        return new OkHttpClient.Builder().proxySelector(this).proxyAuthenticator((route, response) -> {
            var refused = response.request().header("Proxy-Authorization") != null;
            return route == null || refused
                    ? null
                    : login(route.proxy())
                            .map(login -> response.request()
                                    .newBuilder()
                                    .header("Proxy-Authorization", login)
                                    .build())
                            .orElse(null);
        });
    }

    private Optional<String> login(Proxy proxy) {
        return byScheme.values().stream()
                .filter(server -> server.proxy().equals(proxy))
                .findFirst()
                .flatMap(ProxyServer::login);
    }

    @Override
    public List<Proxy> select(URI uri) {
        var server = byScheme.get(uri.getScheme());
        // URI.getHost() is null for a name with an underscore.
        var host =
                Objects.requireNonNullElse(uri.getHost(), uri.getRawAuthority().replaceAll(":[0-9]*$", ""));
        var port = uri.getPort() < 0 ? uri.getScheme().equals("http") ? 80 : 443 : uri.getPort();
        return List.of(server == null || direct.has(host, port) ? Proxy.NO_PROXY : server.proxy());
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
        // There is no fallback proxy. The caller gets the exception.
    }

    /** The proxies' hosts and ports, without credentials; empty if there are none. */
    @Override
    public String toString() {
        return byScheme.entrySet().stream()
                .map(server -> server.getKey() + " via " + server.getValue())
                .collect(Collectors.joining(", "));
    }
}
