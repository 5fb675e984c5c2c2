package aeterna.chaos.doctor;

import aeterna.chaos.doctor.Diagnosis.Fix;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.EngineAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** Which of the engines that a machine may have is used, and what follows from where it is. */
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

    /** Whether the user has named one. */
    boolean named() {
        return address.filter(engine -> engine.namedBy().isEmpty()).isEmpty();
    }

    /** Whether its containers, disk and ports are this machine's, as far as can be told. */
    boolean here() {
        return address.filter(EngineAddress::elsewhere).isEmpty();
    }

    /**
     * It, and whether it answers.
     *
     * @param version its version, if it does
     */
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
            // One that was named is not the one that could be started here.
            return engine.namedBy().isEmpty() ? silent.fixedBy(new Fix.StartEngine()) : silent;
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
        return engine.elsewhere()
                ? Diagnosis.warning(
                        SUBJECT,
                        seen,
                        "Testbeds run on " + engine.host()
                                + " and publish their ports on all of its interfaces. Ports on that host are not checked.")
                : Diagnosis.ok(SUBJECT, seen);
    }

    /** What the user's settings of Testcontainers put above everything else; DOCKER_HOST counts more than one of them. */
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
