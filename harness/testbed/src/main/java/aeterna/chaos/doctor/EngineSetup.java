package aeterna.chaos.doctor;

import aeterna.chaos.model.LastLines;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Configures and starts a container engine on a machine where none runs.
 *
 * @param home the project directory
 * @param timeout how long a started engine may take to answer
 */
record EngineSetup(Host host, Path home, Duration timeout, Timekeeper time) {
    static final String RUNTIME = "runc-without-sys-resource";
    static final String CONFIG = "/etc/docker/daemon.json";
    private static final String LOG = "/var/log/aeterna-chaos-dockerd.log";
    static final String RUNTIME_PATH = "/usr/local/bin/" + RUNTIME;
    private static final Duration STARTING = Duration.ofSeconds(10);

    void start(Progress progress) {
        if (!host.isRoot()) {
            throw new Problem("Docker is not running, and only root can start it", "Start Docker, or run as root.");
        }
        if (host.programs().find("dockerd").isEmpty()) {
            throw new Problem("dockerd is not installed", "Install Docker (on Debian: docker.io).");
        }
        boolean wrapped = !host.allowsSysResource();
        if (wrapped) {
            installRuntime();
        }
        configure(wrapped);
        var step = progress.begin("starting dockerd", STARTING);
        boolean systemd = Files.isDirectory(host.file("/run/systemd/system"));
        Path log = host.file(LOG);
        var started = host.programs()
                .capture(
                        systemd
                                ? Invocation.of("systemctl", "start", "docker")
                                // In a session of its own, so that Ctrl-C here does not reach it.
                                : Invocation.of(
                                        "sh",
                                        "-c",
                                        "exec setsid --fork dockerd >>\"$1\" 2>&1 </dev/null",
                                        "sh",
                                        log.toString()));
        boolean answers = started.ok()
                && time.eventually(
                        timeout,
                        () -> host.programs()
                                .capture(Invocation.of("docker", "version", "--format", "{{.Server.Version}}")
                                        .atMost(Duration.ofSeconds(5)))
                                .ok());
        if (!answers) {
            step.failed("no response");
            throw new Problem(
                    "dockerd was started but does not respond" + tail(systemd),
                    systemd ? "See journalctl -u docker." : "The full output is in " + log + ".");
        }
        step.close();
    }

    private String tail(boolean systemd) {
        var output = systemd
                ? host.programs()
                        .capture(Invocation.of(
                                "journalctl", "-u", "docker", "-n", Integer.toString(LastLines.USUAL), "--no-pager"))
                        .out()
                : host.read(LOG).orElse("");
        return LastLines.of(output).suffix();
    }

    private void installRuntime() {
        Path wrapper = host.file(RUNTIME_PATH);
        try {
            Files.createDirectories(wrapper.getParent());
            Path draft = wrapper.resolveSibling("." + RUNTIME);
            Files.copy(
                    home.resolve("images/offline/node").resolve(RUNTIME),
                    draft,
                    StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.COPY_ATTRIBUTES);
            if (!draft.toFile().setExecutable(true, false)) {
                throw new IOException(draft + " cannot be made executable");
            }
            Files.move(draft, wrapper, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            throw new Problem(
                    "the runtime " + wrapper + " cannot be installed: " + failed, "Make it writable.", failed);
        }
    }

    /** Adds what is missing to the daemon's configuration; settings that are there stay as they are. */
    private void configure(boolean wrapped) {
        Path file = host.file(CONFIG);
        var json = JsonMapper.builder().build();
        ObjectNode config = json.createObjectNode();
        String before = host.read(CONFIG).orElse("");
        if (!before.isEmpty()) {
            try {
                if (json.readTree(before) instanceof ObjectNode found) {
                    config = found;
                } else {
                    throw new Problem(file + " is not a JSON object", "Fix or remove the file.");
                }
            } catch (JacksonException malformed) {
                throw new Problem(file + ": " + malformed.getOriginalMessage(), "Fix or remove the file.", malformed);
            }
        }
        ObjectNode unchanged = config.deepCopy();

        if (wrapped) {
            ObjectNode runtimes =
                    config.get("runtimes") instanceof ObjectNode found ? found : config.putObject("runtimes");
            if (!runtimes.has(RUNTIME)) {
                runtimes.putObject(RUNTIME).put("path", RUNTIME_PATH);
            }
            String runtime = config.path("default-runtime").asString(RUNTIME);
            if (!runtime.equals(RUNTIME)) {
                throw new Problem(
                        file + " sets the default runtime to '" + runtime + "', but this host needs " + RUNTIME,
                        "Change \"default-runtime\" in that file.");
            }
            config.put("default-runtime", RUNTIME);
        }
        if (config.equals(unchanged)) {
            return;
        }
        try {
            Files.createDirectories(file.getParent());
            Path draft = file.resolveSibling("daemon.json.new");
            Files.writeString(draft, json.writerWithDefaultPrettyPrinter().writeValueAsString(config) + "\n");
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            throw new Problem(file + " cannot be written: " + failed, "Make it writable.", failed);
        }
    }
}
