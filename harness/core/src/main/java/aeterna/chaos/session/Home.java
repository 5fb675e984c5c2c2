package aeterna.chaos.session;

import aeterna.chaos.image.BuildCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/** Locates the project directory, which has the topologies, manifests and image recipes. */
public final class Home {
    private Home() {}

    /**
     * The value of {@code -Dchaos.home}. Without it, the files that the harness's modules include. Classes that an IDE or Maven runs
     * from within a checkout use that checkout.
     *
     * @param environment this process's variables
     */
    public static Path of(Properties properties, Map<String, String> environment) {
        var named = properties.getProperty("chaos.home", "");
        var directory = Path.of(named).toAbsolutePath().normalize();
        if (!named.isEmpty()) {
            return directory;
        }
        var modules = ShippedFiles.modules(Home.class.getClassLoader());
        if (Files.isDirectory(directory.resolve("kind-config"))
                && modules.stream().allMatch(module -> Files.isDirectory(module) && module.startsWith(directory))) {
            return directory;
        }
        return ShippedFiles.unpacked(
                        modules, BuildCache.of(environment).folder().resolve("home"))
                .orElse(directory);
    }

    /** The directory for reports and baselines: the checkout, or the working directory if there is no checkout. */
    public static Path ofResults(Path home) {
        return Files.exists(home.resolve(ShippedFiles.VERSION)) ? Path.of("").toAbsolutePath() : home;
    }
}
