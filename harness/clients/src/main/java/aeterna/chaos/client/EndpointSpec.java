package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.yaml.Yaml;
import com.fasterxml.jackson.annotation.JsonIgnore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A client's settings, with its Service resolved to an address and its Secrets read.
 *
 * @param name the client's name
 * @param address the host and port to connect to, such as {@code 127.0.0.1:30800}
 * @param path the address in the stack file after its first slash; may be empty
 * @param deadline the client's request timeout; a ping must wait at least that long
 * @param credentials as {@link ClientProtocol#authentication} describes them
 * @param tls empty for plain text
 * @param headers to send with every request
 * @param arguments the client's keys as YAML, so that a probe can receive the record as JSON
 * @param secrets the values from Secrets, which are removed from errors because a server may quote them
 * @param routes reaches the addresses that the server advertises
 * @param sentinelCredentials the login of Redis Sentinel, if it has its own
 * @param places the file and line of each key, for messages
 */
@API(status = STABLE)
public record EndpointSpec(
        String name,
        String address,
        String path,
        Duration deadline,
        Optional<Credentials> credentials,
        Optional<TlsSettings> tls,
        Map<String, String> headers,
        @API(status = INTERNAL) String arguments,
        @API(status = INTERNAL) List<String> secrets,
        @JsonIgnore Routes routes,
        @API(status = INTERNAL) Optional<Credentials> sentinelCredentials,
        @API(status = INTERNAL) Map<String, String> places) {
    @API(status = INTERNAL)
    public EndpointSpec {
        headers = Map.copyOf(headers);
        secrets = List.copyOf(secrets);
        // A probe receives no routes, and needs none.
        routes = routes == null ? Routes.DIRECT : routes;
    }

    /** Without the places of its keys. */
    public EndpointSpec(
            String name,
            String address,
            String path,
            Duration deadline,
            Optional<Credentials> credentials,
            Optional<TlsSettings> tls,
            Map<String, String> headers,
            String arguments,
            List<String> secrets,
            Routes routes,
            Optional<Credentials> sentinelCredentials) {
        this(
                name,
                address,
                path,
                deadline,
                credentials,
                tls,
                headers,
                arguments,
                secrets,
                routes,
                sentinelCredentials,
                Map.of());
    }

    /** With one login for all servers. */
    public EndpointSpec(
            String name,
            String address,
            String path,
            Duration deadline,
            Optional<Credentials> credentials,
            Optional<TlsSettings> tls,
            Map<String, String> headers,
            String arguments,
            List<String> secrets,
            Routes routes) {
        this(name, address, path, deadline, credentials, tls, headers, arguments, secrets, routes, Optional.empty());
    }

    /** With {@link Routes#DIRECT}. */
    @API(status = INTERNAL)
    public EndpointSpec(
            String name,
            String address,
            String path,
            Duration deadline,
            Optional<Credentials> credentials,
            Optional<TlsSettings> tls,
            Map<String, String> headers,
            String arguments,
            List<String> secrets) {
        this(name, address, path, deadline, credentials, tls, headers, arguments, secrets, Routes.DIRECT);
    }

    /** A user name and a password. */
    public record Credentials(String username, String password) {
        /** Both in Base64, for HTTP basic authentication. */
        public String basic() {
            return Base64.getEncoder().encodeToString((username + ":" + password).getBytes(StandardCharsets.UTF_8));
        }

        /** Omits the password. */
        @Override
        public String toString() {
            return username;
        }
    }

    /** The value or default of one of {@link ClientProtocol#keys}, if it has either. */
    public <T> Optional<T> find(Key<T> key) {
        return read(List.of(key)).find(key);
    }

    /** The value of one of {@link ClientProtocol#keys} that is required or has a default. */
    public <T> T get(Key<T> key) {
        return read(List.of(key)).get(key);
    }

    @API(status = INTERNAL)
    public Arguments read(List<Key<?>> keys) {
        return Arguments.among(Yaml.parse(name, arguments), keys);
    }

    /** The same settings for another host and port, which this process reaches without a route. */
    @API(status = INTERNAL)
    public EndpointSpec at(String other) {
        Routes including = (host, port) -> (other.equals(host + ":" + port) ? Routes.DIRECT : routes).route(host, port);
        return new EndpointSpec(
                name,
                other,
                path,
                deadline,
                credentials,
                tls,
                headers,
                arguments,
                secrets,
                including,
                sentinelCredentials,
                places);
    }

    /** The same settings with other routes. */
    @API(status = INTERNAL)
    public EndpointSpec through(Routes other) {
        return new EndpointSpec(
                name,
                address,
                path,
                deadline,
                credentials,
                tls,
                headers,
                arguments,
                secrets,
                other,
                sentinelCredentials,
                places);
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return name + " (" + address + ")";
    }
}
