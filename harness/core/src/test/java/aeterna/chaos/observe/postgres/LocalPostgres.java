package aeterna.chaos.observe.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A server of this machine's PostgreSQL programs, on 127.0.0.1. Tests are skipped without them. */
record LocalPostgres(Path programs, Path directory, String port) {
    static LocalPostgres start(Path directory) throws IOException {
        var debian = new File("/usr/lib/postgresql").listFiles();
        var programs = Stream.concat(
                        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                                .map(Path::of),
                        Stream.ofNullable(debian)
                                .flatMap(Stream::of)
                                .map(version -> version.toPath().resolve("bin")))
                .filter(folder -> Files.isExecutable(folder.resolve("initdb")))
                .findFirst();
        assumeTrue(programs.isPresent(), "PostgreSQL's server is not installed");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        LocalPostgres server;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server = new LocalPostgres(
                    programs.get().resolve("initdb").toRealPath().getParent(),
                    directory,
                    String.valueOf(free.getLocalPort()));
        }
        server.control("initdb", "-U", "shop", "-A", "trust", "-N");
        server.control(
                "pg_ctl",
                "-l",
                "log",
                "-o",
                "-F -h 127.0.0.1 -c autovacuum=off -p " + server.port + " -k " + directory,
                "start");
        return server;
    }

    void stop() {
        control("pg_ctl", "-m", "immediate", "stop");
    }

    /** The server refuses to run as root. */
    private void control(String program, String... arguments) {
        var command = new ArrayList<>(
                System.getProperty("user.name").equals("root")
                        ? List.of("runuser", "-u", "nobody", "--")
                        : List.<String>of());
        command.addAll(List.of(programs.resolve(program).toString(), "-D", "data"));
        command.addAll(List.of(arguments));
        run(command);
    }

    /** Sends each statement by itself, in one session. */
    String sql(String user, String database, String statements) {
        var command = new ArrayList<>(List.of(programs.resolve("psql").toString(), "-XAtq", "-vON_ERROR_STOP=1"));
        command.addAll(List.of("-h127.0.0.1", "-p" + port, "-U" + user, "-d" + database));
        Stream.of(statements.split(";", -1)).forEach(statement -> command.addAll(List.of("-c", statement)));
        return run(command);
    }

    /** Runs a command with the variables of the official image. */
    String run(List<String> command) {
        var builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().put("POSTGRES_USER", "shop");
        builder.environment().put("PATH", programs + File.pathSeparator + System.getenv("PATH"));
        try {
            var process = builder.start();
            var said = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(said);
            }
            return said;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
