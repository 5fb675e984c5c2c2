package aeterna.chaos.wiring;

import aeterna.chaos.image.BuildCache;
import aeterna.chaos.wiring.home.ShippedFiles;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** Locates the project directory, which has the topologies, manifests and image recipes. */
public final class Home {
    private Home() {}

    /**
     * The value of {@code -Dchaos.home}. Without it, the files that the jar includes, or the working directory if there is no jar.
     *
     * @param environment this process's variables
     */
    public static Path of(Properties properties, Map<String, String> environment) {
        var named = properties.getProperty("chaos.home", "");
        return Optional.of(Home.class.getProtectionDomain().getCodeSource().getLocation())
                .filter(classes -> named.isEmpty() && classes.getProtocol().equals("file"))
                .map(classes -> Path.of(URI.create(classes.toString())))
                .filter(Files::isRegularFile)
                .flatMap(jar -> ShippedFiles.unpacked(
                        jar, BuildCache.of(environment).folder().resolve("home")))
                .orElseGet(() -> Path.of(named).toAbsolutePath().normalize());
    }

    /** The directory for reports and baselines: the checkout, or the working directory if there is no checkout. */
    public static Path ofResults(Path home) {
        return Files.exists(home.resolve(ShippedFiles.VERSION)) ? Path.of("").toAbsolutePath() : home;
    }
}
