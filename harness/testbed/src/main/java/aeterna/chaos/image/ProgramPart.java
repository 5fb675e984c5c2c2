package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A part of this program that runs in an image.
 *
 * @param anchor the name of a class in the module that has these packages, apart from those of the model
 * @param packages the names below {@code aeterna.chaos}; subpackages are included
 * @param libraries the names of their jars, without versions. A major version tells two of one name apart
 * @param drivers a module that is included if it is on the class path
 */
public record ProgramPart(
        String anchor, List<String> packages, List<String> libraries, Optional<DriverModule> drivers) {
    private static final String ROOT = "aeterna/chaos/";

    public ProgramPart {
        packages = List.copyOf(packages);
        libraries = List.copyOf(libraries);
    }

    /**
     * A module of service providers.
     *
     * @param anchor the name of a class in its top package
     */
    public record DriverModule(String anchor, List<String> libraries) {
        Optional<Class<?>> find() {
            return load(anchor);
        }
    }

    private static Optional<Class<?>> load(String name) {
        try {
            return Optional.of(Class.forName(name, false, ProgramPart.class.getClassLoader()));
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        }
    }

    private List<String> allLibraries() {
        var ofDrivers = drivers.filter(module -> module.find().isPresent())
                .map(DriverModule::libraries)
                .orElse(List.of());
        return Stream.concat(libraries.stream(), ofDrivers.stream()).toList();
    }

    /** Adds what it consists of: libraries by name, as one version never changes. */
    Digest addTo(Digest digest) {
        classes().forEach((name, content) -> digest.add(name).add(content));
        allLibraries()
                .forEach(library -> digest.add(jar(library)
                        .map(jar -> String.valueOf(jar.getFileName()))
                        .orElse(library)));
        return digest;
    }

    /** Puts it into a directory: one jar of classes, and the libraries. */
    public void copyTo(Path folder) throws IOException {
        Files.createDirectories(folder);
        try (var jar = new JarOutputStream(Files.newOutputStream(folder.resolve("aeterna-chaos.jar")))) {
            for (var file : classes().entrySet()) {
                jar.putNextEntry(new JarEntry(file.getKey()));
                jar.write(file.getValue());
            }
        }
        for (var library : allLibraries()) {
            var jar = jar(library)
                    .orElseThrow(() -> new Problem(
                            "the library " + library + " is missing from the harness's class path",
                            "Start the harness with all of its libraries."));
            Files.copy(jar, folder.resolve(jar.getFileName()));
        }
    }

    /** The classes by their names in a jar. Only the clients, the model and the drivers change the image's tag. */
    private Map<String, byte[]> classes() {
        var classes = new TreeMap<String, byte[]>();
        var directories = packages.stream().map(name -> ROOT + name).toList();
        Stream.concat(load(anchor).stream(), Stream.of(Problem.class))
                .map(ProgramPart::location)
                .distinct()
                .forEach(place -> classes.putAll(files(place, directories, ".class")));
        drivers.flatMap(DriverModule::find).ifPresent(anchor -> {
            classes.putAll(
                    files(location(anchor), List.of(anchor.getPackageName().replace('.', '/')), ".class"));
            // The launcher puts all modules in one jar.
            var services = files(location(anchor), List.of("META-INF/services"), "");
            services.values()
                    .removeIf(providers ->
                            !new String(providers, StandardCharsets.UTF_8).contains(anchor.getPackageName()));
            classes.putAll(services);
        });
        return classes;
    }

    private static Path location(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static Map<String, byte[]> files(Path place, List<String> directories, String suffix) {
        var classes = new TreeMap<String, byte[]>();
        try (var jar = Files.isDirectory(place) ? null : FileSystems.newFileSystem(place)) {
            var root = jar == null ? place : jar.getPath("/");
            for (var directory : directories.stream()
                    .map(root::resolve)
                    .filter(Files::isDirectory)
                    .toList()) {
                try (var files = Files.walk(directory)) {
                    for (var file : files.filter(path ->
                                    Files.isRegularFile(path) && path.toString().endsWith(suffix))
                            .toList()) {
                        classes.put(root.relativize(file).toString(), Files.readAllBytes(file));
                    }
                }
            }
            return classes;
        } catch (IOException unreadable) {
            throw new Problem(
                    "the harness cannot read its own classes in " + place + ": " + unreadable.getMessage(),
                    "The classes were replaced while the harness was running. Run the command again.",
                    unreadable);
        }
    }

    private static Optional<Path> jar(String library) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(jar -> String.valueOf(jar.getFileName()).matches(Pattern.quote(library) + "[-.][0-9].*\\.jar"))
                .findFirst();
    }
}
