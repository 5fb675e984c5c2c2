package aeterna.chaos.doctor;

import aeterna.chaos.doctor.Diagnosis.AutoFix;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.EngineAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** Checks which Docker daemon is used, and the consequences of its location. */
final class DockerDaemonCheck {
    private static final String SUBJECT = "Docker daemon";

    private final Host host;
    private Optional<EngineAddress> address = Optional.empty();
    private Optional<Problem> unknown = Optional.empty();

    DockerDaemonCheck(Host host) {
        this.host = host;
        try {
            address = Optional.of(EngineAddress.of(host.programs(), host.environment()));
        } catch (Problem none) {
            unknown = Optional.of(none);
        }
    }

    /** Whether the user selected a daemon explicitly. */
    boolean named() {
        return address.filter(engine -> engine.namedBy().isEmpty()).isEmpty();
    }

    /** Whether the daemon appears to run on this host. */
    boolean here() {
        return address.filter(EngineAddress::elsewhere).isEmpty();
    }

    /** @param version the daemon's version; empty if it does not respond */
    Diagnosis diagnosis(Optional<String> version) {
        if (unknown.isPresent()) {
            return Diagnosis.missing(
                    SUBJECT, unknown.get().getMessage(), unknown.get().remedy());
        }
        var engine = address.orElseThrow();
        if (version.isEmpty()) {
            var silent = Diagnosis.missing(
                    SUBJECT,
                    "no response at " + engine,
                    "Start Docker. If it is running and access is denied, add your user to the docker group.");
            // Starting the local daemon does not help if the user selected another one.
            return engine.namedBy().isEmpty() ? silent.fixedBy(new AutoFix.StartEngine()) : silent;
        }
        var seen = version.get() + " at " + engine;
        var other = otherForTestcontainers();
        if (other.isPresent()) {
            return Diagnosis.missing(
                    SUBJECT,
                    seen + ", but Testcontainers is configured to use " + other.get(),
                    "Testbeds would be created on that daemon, which lacks the images. Remove tc.host and docker.host "
                            + "from ~/.testcontainers.properties.");
        }
        try {
            return Diagnosis.ok(SUBJECT, seen + (engine.elsewhere() ? ", with ports on " + engine.published() : ""));
        } catch (Problem unbound) {
            return Diagnosis.missing(SUBJECT, seen + ": " + unbound.getMessage(), unbound.remedy());
        }
    }

    /** A different daemon in {@code ~/.testcontainers.properties}. DOCKER_HOST overrides {@code docker.host}, but not {@code tc.host}. */
    private Optional<String> otherForTestcontainers() {
        var settings = new Properties();
        var file = Path.of(host.environment().getOrDefault("HOME", ""), ".testcontainers.properties");
        try (var reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            settings.load(reader);
        } catch (IOException | IllegalArgumentException none) {
            return Optional.empty();
        }
        var named = host.environment().containsKey("DOCKER_HOST");
        return (named ? Stream.of("tc.host") : Stream.of("tc.host", "docker.host"))
                .map(settings::getProperty)
                .filter(uri -> uri != null && !uri.isBlank())
                .filter(uri -> !uri.strip().equals(address.orElseThrow().uri().toString()))
                .findFirst();
    }
}
