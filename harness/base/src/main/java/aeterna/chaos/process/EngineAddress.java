package aeterna.chaos.process;

import aeterna.chaos.model.Problem;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The address of the daemon that the {@code docker} CLI uses. The entire harness uses the same one.
 *
 * @param certificates the directory with ca.pem, cert.pem and key.pem, if TLS is required
 * @param namedBy the source of the address, such as {@code DOCKER_HOST}; empty for the default
 * @param host the host on which clients reach published ports
 * @param bindAddress the value of {@link #BIND_ADDRESS}
 */
public record EngineAddress(URI uri, Optional<Path> certificates, String namedBy, String host, String bindAddress) {
    /** The variable that says on which address a daemon that is {@link #elsewhere} may publish ports. */
    public static final String BIND_ADDRESS = "CHAOS_REMOTE_BIND_ADDRESS";

    /** The canonical address of the local host. */
    public static final String HERE = "127.0.0.1";

    private static final String USUAL = "unix:///var/run/docker.sock";
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** One value per line, because a path may contain spaces. */
    private static final String CONTEXT =
            "{{println .Name}}{{println .Endpoints.docker.Host}}{{println .Storage.TLSPath}}";

    /** The engine that {@code docker} uses in this process's environment. */
    public static EngineAddress ofProcess() {
        var environment = Environment.ofProcess();
        return of(new SystemPrograms(environment.getOrDefault("PATH", "")), environment);
    }

    /**
     * The engine that {@code docker} uses: the one in DOCKER_HOST, else that of the Docker context, else the one of this machine.
     *
     * @throws Problem when {@code docker} itself knows none, or when only {@code docker} can reach it
     */
    public static EngineAddress of(Programs programs, Map<String, String> environment) {
        var named = environment.getOrDefault("DOCKER_HOST", "").strip();
        if (!named.isEmpty()) {
            var verified = !environment.getOrDefault("DOCKER_TLS_VERIFY", "").isEmpty();
            var certificates = Path.of(
                    environment.getOrDefault("DOCKER_CERT_PATH", environment.getOrDefault("HOME", "") + "/.docker"));
            return at(named, "DOCKER_HOST", verified ? Optional.of(certificates) : Optional.empty(), environment);
        }
        if (programs.find("docker").isEmpty()) {
            return at(USUAL, "", Optional.empty(), environment);
        }
        var context = docker(programs, "context", "inspect", "--format", CONTEXT);
        if (context.ok() && !context.out().isBlank()) {
            return ofContext(context.out().lines().toList(), environment);
        }
        // Podman's own docker command has no such contexts; some versions say so, others print nothing.
        var podman = docker(programs, "info", "--format", "{{.Host.RemoteSocket.Path}}");
        if (podman.ok() && podman.out().contains("/")) {
            var socket = podman.out();
            return at(socket.contains("://") ? socket : "unix://" + socket, "Podman", Optional.empty(), environment);
        }
        if (context.ok()) {
            return at(USUAL, "", Optional.empty(), environment);
        }
        throw new Problem(
                "the docker CLI cannot resolve its context: "
                        + context.err().lines().reduce((first, last) -> last).orElse("no error message"),
                "See docker context ls, and the variable DOCKER_CONTEXT.");
    }

    private static EngineAddress ofContext(List<String> lines, Map<String, String> environment) {
        if (lines.size() < 2) {
            return at(USUAL, "", Optional.empty(), environment);
        }
        var name = lines.get(0);
        return at(
                lines.get(1),
                name.equals("default") ? "" : "the Docker context " + name,
                lines.stream()
                        .skip(2)
                        .map(folder -> Path.of(folder, "docker"))
                        .filter(folder -> Files.exists(folder.resolve("ca.pem")))
                        .findFirst(),
                environment);
    }

    private static Output docker(Programs programs, String... arguments) {
        return programs.capture(Invocation.of("docker").and(List.of(arguments)).atMost(TIMEOUT));
    }

    private static EngineAddress at(
            String address, String namedBy, Optional<Path> certificates, Map<String, String> environment) {
        var uri = uri(address, namedBy, certificates.isPresent());
        // ./chaos and Maven set this to 127.0.0.1, or Testcontainers would start a container to detect the host.
        var told = environment.getOrDefault("TESTCONTAINERS_HOST_OVERRIDE", "").strip();
        var elsewhere = uri.getScheme().equals("tcp") && !uri.getHost().matches("localhost|127\\..*|\\[::1]");
        var host = !told.isEmpty() && !told.equals(HERE) ? told : elsewhere ? uri.getHost() : HERE;
        return new EngineAddress(
                uri,
                certificates,
                namedBy,
                host,
                environment.getOrDefault(BIND_ADDRESS, "").strip());
    }

    private static URI uri(String address, String namedBy, boolean encrypted) {
        try {
            var uri = new URI(address);
            if (List.of("unix", "npipe").contains(String.valueOf(uri.getScheme()))) {
                return uri;
            }
            if ("tcp".equals(uri.getScheme()) && uri.getHost() != null) {
                var port = uri.getPort() < 0 ? encrypted ? 2376 : 2375 : uri.getPort();
                return new URI("tcp", null, uri.getHost(), port, null, null, null);
            }
        } catch (URISyntaxException malformed) {
            // Reported below, like an unsupported address.
        }
        throw new Problem(
                "the Docker daemon at " + address + " (" + namedBy + ") is reachable only through the docker CLI",
                "Set DOCKER_HOST to unix:///SOCKET or tcp://HOST:PORT. If HOST contains an underscore, use its IP "
                        + "address. If SOCKET contains a space, use a symbolic link without one.");
    }

    /** Whether its containers run on another machine than this one, as far as its address tells. */
    public boolean elsewhere() {
        return !host.equals(HERE);
    }

    /**
     * The bind address for published ports.
     *
     * @throws Problem if the daemon is elsewhere and the user has not chosen an address
     */
    public String published() {
        if (!elsewhere()) {
            return HERE;
        }
        if (!bindAddress.matches("((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(?!$)|$)){4}")) {
            throw new Problem(
                    "clients would reach the testbed at " + host + ", but " + BIND_ADDRESS
                            + (bindAddress.isEmpty() ? " is not set" : " is no IPv4 address"),
                    "Set it to the address on which the Docker host may publish the testbed's ports, or to 0.0.0.0 for all."
                            + " Any machine that reaches that address can reach the stack and its databases."
                            + " With Docker Desktop and host.docker.internal, use 127.0.0.1.");
        }
        return bindAddress;
    }

    /** Such as {@code tcp://docker:2375 (DOCKER_HOST)}. */
    @Override
    public String toString() {
        return uri + (namedBy.isEmpty() ? "" : " (" + namedBy + ")");
    }
}
