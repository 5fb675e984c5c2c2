package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import java.time.Duration;
import java.util.List;

/** A GOOS and GOARCH pair. */
public record Platform(String os, String architecture) {
    static final List<Platform> ENGINES = List.of(linux("amd64"), linux("arm64"));

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    static Platform linux(String architecture) {
        return new Platform("linux", architecture);
    }

    /** The machine that runs the harness. */
    static Platform ofHost() {
        return new Platform(
                System.getProperty("os.name").startsWith("Mac") ? "darwin" : "linux",
                System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64");
    }

    /** The machine that runs containers. Podman's own command does not name it, and is assumed to have the host's architecture. */
    public static Platform ofEngine(Programs programs) {
        var answer = programs.capture(Invocation.of("docker", "version", "--format", "{{.Server.Arch}}")
                .atMost(TIMEOUT));
        var engine = linux(answer.ok() && !answer.out().isBlank() ? answer.out().strip() : ofHost().architecture());
        if (!ENGINES.contains(engine)) {
            throw new Problem(
                    "Docker runs on the unsupported architecture " + engine.architecture(),
                    "Use an amd64 or arm64 machine.");
        }
        return engine;
    }

    /** Distinguishes its entries in the build cache. Entries without a suffix are for Linux on the host's architecture. */
    String cacheSuffix() {
        return equals(linux(ofHost().architecture())) ? "" : "-" + this;
    }

    @Override
    public String toString() {
        return os + "-" + architecture;
    }
}
