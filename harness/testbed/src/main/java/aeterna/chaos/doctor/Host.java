package aeterna.chaos.doctor;

import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.process.Programs;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The machine that the doctor checks.
 *
 * @param root the root of its file system; another directory in tests
 * @param programs its programs
 * @param environment this process's variables
 * @param user who runs this process
 */
public record Host(Path root, Programs programs, Map<String, String> environment, String user) {
    /** How long a check waits for a program. */
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** Larger than any kernel file that is read. */
    private static final int MOST_READ = 64 * 1024;

    private static final int CAP_SYS_RESOURCE = 24;

    public static Host ofProcess(Programs programs, Map<String, String> environment) {
        return new Host(Path.of("/"), programs, environment, System.getProperty("user.name"));
    }

    boolean isRoot() {
        return user.equals("root");
    }

    /** Whether Debian's packages may be installed without asking: as root, or in CI. */
    public boolean mayInstall() {
        boolean allowed = isRoot()
                || (environment.getOrDefault("CI", "").equals("true")
                        && programs.find("sudo").isPresent());
        return allowed && programs.find("apt-get").isPresent();
    }

    /** Whether the capability bounding set has CAP_SYS_RESOURCE. Also true without {@code /proc}, where Docker runs in a VM. */
    boolean allowsSysResource() {
        return read("/proc/self/status").stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith("CapBnd:"))
                .map(line -> new BigInteger(line.substring("CapBnd:".length()).strip(), 16))
                .allMatch(bound -> bound.testBit(CAP_SYS_RESOURCE));
    }

    Output docker(String... arguments) {
        return programs.capture(Invocation.of("docker").and(List.of(arguments)).atMost(TIMEOUT));
    }

    /** A file by its absolute path. */
    Path file(String path) {
        return root.resolve(path.substring(1));
    }

    /** A file's stripped contents; empty if it cannot be read. */
    Optional<String> read(String path) {
        try {
            // A sysctl file returns data only on the first read, so the buffer must hold all of it.
            var buffer = new byte[MOST_READ];
            try (var content = Files.newInputStream(file(path))) {
                int read = Math.max(0, content.read(buffer));
                return Optional.of(new String(buffer, 0, read, StandardCharsets.UTF_8).strip());
            }
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    /** True when a program accepts connections at a socket in the file system. */
    boolean listens(String socket) {
        try (var connection = SocketChannel.open(UnixDomainSocketAddress.of(file(socket)))) {
            return connection.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    /** True when no program listens on a port of the loopback address. */
    boolean portFree(int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
