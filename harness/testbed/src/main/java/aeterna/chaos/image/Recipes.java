package aeterna.chaos.image;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.TimerText;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The image recipes of a directory, one subdirectory with an {@value #FILE} each. */
public final class Recipes {
    static final String FILE = "image.yaml";

    /** The subdirectory of the substitutes for upstream images. */
    private static final String OFFLINE = "offline";

    /** Build outputs in a recipe's directory, which are not part of the recipe. */
    static final Set<String> PRODUCTS = Set.of("bin", "wheels");

    private static final Pattern IMAGE_REFERENCE =
            Pattern.compile("[a-z0-9]([a-z0-9._:/-]*[a-z0-9])?(:[A-Za-z0-9_][A-Za-z0-9._-]*|@sha256:[0-9a-f]{64})");

    private final Map<String, Path> folders;
    private final Map<String, Yaml> files = new HashMap<>();
    private final Map<String, Recipe> read = new HashMap<>();

    private Recipes(Map<String, Path> folders) {
        this.folders = folders;
    }

    /**
     * Reads every recipe below a directory, those in its directory {@value #OFFLINE} as well; throws a {@link Problem} with file, line
     * and reason when one is malformed.
     */
    public static Recipes read(Path folder) {
        var recipes = onDemand(folder);
        recipes.names().forEach(recipes::get);
        return recipes;
    }

    /** The same, but each recipe is read when it is first used. Hashing all of them would slow down every command. */
    public static Recipes onDemand(Path folder) {
        var folders = new TreeMap<String, Path>();
        for (Path recipe : list(folder, folder.resolve(OFFLINE))) {
            var other = folders.put(recipe.getFileName().toString(), recipe);
            if (other != null) {
                throw new Problem(other + " and " + recipe + " have the same name", "Rename one of them.");
            }
        }
        return new Recipes(folders);
    }

    private static List<Path> list(Path folder, Path offline) {
        var recipes = new ArrayList<Path>();
        for (var place : Files.isDirectory(offline) ? List.of(folder, offline) : List.of(folder)) {
            try (var entries = Files.list(place)) {
                entries.filter(entry -> Files.isRegularFile(entry.resolve(FILE)))
                        .forEach(recipes::add);
            } catch (IOException unreadable) {
                throw new Problem(
                        place + " cannot be listed", "Run from a complete checkout of the project.", unreadable);
            }
        }
        return recipes;
    }

    /** Every recipe's name, sorted. */
    public List<String> names() {
        return List.copyOf(folders.keySet());
    }

    public synchronized Recipe get(String name) {
        if (!folders.containsKey(name)) {
            throw new Problem("unknown image '" + name + "'", Nearest.remedy(name, folders.keySet()));
        }
        return read(name, new LinkedHashSet<>());
    }

    private synchronized Yaml file(String name) {
        return files.computeIfAbsent(name, any -> Yaml.read(folders.get(name).resolve(FILE)));
    }

    /** The one whose image can take the place of an upstream one, or that is named without a tag, as {@code aeterna-chaos/NAME}. */
    public Optional<Recipe> replacing(String reference) {
        return names().stream()
                .filter(name -> reference.equals(Recipe.REPOSITORY + "/" + name)
                        || file(name)
                                .textAt("real")
                                .filter(real ->
                                        ImageReference.normalized(real).equals(ImageReference.normalized(reference)))
                                .isPresent())
                .findFirst()
                .map(this::get);
    }

    /** The recipe that takes the place of one whose conda-forge packages a machine cannot get. */
    Optional<Recipe> withoutConda(String name) {
        return file(name).textAt("withoutConda").map(this::get);
    }

    /** The named recipes and their bases, in dependency order. */
    List<Recipe> withBases(Collection<String> names) {
        var ordered = new LinkedHashMap<String, Recipe>();
        for (String name : names) {
            var recipe = get(name);
            withBases(recipe.from().stream().toList()).forEach(base -> ordered.putIfAbsent(base.name(), base));
            ordered.putIfAbsent(name, recipe);
        }
        return List.copyOf(ordered.values());
    }

    private Recipe read(String name, Set<String> reading) {
        if (read.containsKey(name)) {
            return read.get(name);
        }
        Yaml file = file(name)
                .only(Set.of(
                        "about",
                        "real",
                        "from",
                        "version",
                        "debootstrap",
                        "go",
                        "files",
                        "harness",
                        "wheels",
                        "conda",
                        "withoutConda",
                        "expect"));
        reading.add(name);
        Optional<Recipe> from = file.find("from").map(value -> {
            if (reading.contains(value.text())) {
                throw value.problem(
                        "the image is its own base image, through " + String.join(", ", reading),
                        "Give one of these images a different base image.");
            }
            if (!folders.containsKey(value.text())) {
                throw value.problem(
                        "unknown base image '" + value.text() + "'", Nearest.remedy(value.text(), folders.keySet()));
            }
            return read(value.text(), reading);
        });
        Recipe recipe = parse(name, folders.get(name), file, from);
        read.put(name, recipe);
        return recipe;
    }

    private static Recipe parse(String name, Path folder, Yaml file, Optional<Recipe> from) {
        Optional<Debootstrap> debootstrap = file.find("debootstrap").map(value -> debootstrap(folder, value));
        boolean dockerfile = Files.isRegularFile(folder.resolve("Dockerfile"));
        if (debootstrap.isEmpty() && !dockerfile) {
            throw file.problem("the recipe has no Dockerfile", "Add " + folder.resolve("Dockerfile") + ".");
        }
        if (debootstrap.isPresent()
                && (from.isPresent() || dockerfile != file.find("real").isPresent())) {
            throw file.get("debootstrap")
                    .problem(
                            "a debootstrap recipe cannot have other build steps",
                            "Remove 'from'. For hosts without debootstrap, specify both 'real' and a Dockerfile that starts from it.");
        }
        var go = items(file, "go", item -> goBinary(folder, item));
        if (go.isEmpty() && file.find("files").isPresent()) {
            throw file.get("files")
                    .problem("no program has a go.mod that pins the module of these files", "Add one under 'go'.");
        }
        var files = items(file, "files", Recipes::moduleFile);
        var wheels = items(file, "wheels", Yaml::text);
        var harness = file.find("harness").map(Recipes::programPart);
        var steps = new LinkedHashSet<String>(List.of("docker", "conda", "debootstrap", "jars", "wheels"));
        go.forEach(binary -> steps.add(binary.output()));
        var expected = new HashMap<String, Duration>();
        file.find("expect")
                .ifPresent(value ->
                        value.only(steps).map().forEach((step, duration) -> expected.put(step, duration(duration))));
        var digest = new Digest().add(from.map(Recipe::hash).orElse("")).addTree(folder, PRODUCTS);
        go.stream()
                .map(binary -> binary.folder(folder))
                .filter(module -> !module.startsWith(folder.normalize()))
                .distinct()
                .forEach(module -> digest.addTree(module, Set.of()));
        harness.ifPresent(part -> part.addTo(digest));
        return new Recipe(
                name,
                folder,
                file.get("about").text(),
                file.find("real").map(Recipes::reference),
                from.map(Recipe::name),
                debootstrap,
                go,
                files,
                file.find("version").map(Yaml::text),
                harness,
                wheels,
                items(file, "conda", Recipes::condaPackage),
                expected,
                digest.hex());
    }

    /** The items of an optional list. */
    private static <T> List<T> items(Yaml parent, String key, Function<Yaml, T> read) {
        return parent.find(key).map(Yaml::list).orElse(List.of()).stream()
                .map(read)
                .toList();
    }

    private static String reference(Yaml value) {
        if (!IMAGE_REFERENCE.matcher(value.text()).matches()) {
            throw value.problem(
                    "the image '" + value.text() + "' is not pinned",
                    "Write it with its tag or digest, such as rancher/k3s:v1.34.4-k3s1.");
        }
        if (value.text().endsWith(":latest")) {
            throw value.problem("the image '" + value.text() + "' has a mutable tag", "Pin a version.");
        }
        return value.text();
    }

    private static Debootstrap debootstrap(Path folder, Yaml value) {
        value.only(Set.of("suite", "variant", "include", "exclude", "overlay"));
        var include = items(value, "include", Yaml::text);
        return new Debootstrap(
                value.get("suite").text(),
                value.get("variant").text(),
                include,
                value.find("exclude").map(name -> within(folder, name)),
                value.find("overlay").map(name -> within(folder, name)));
    }

    private static GoBinary goBinary(Path folder, Yaml item) {
        item.only(Set.of("module", "package", "output", "tags", "ldflags", "conda"));
        String module = item.get("module").text();
        if (!Files.isRegularFile(folder.resolve(module).resolve("go.mod"))) {
            throw item.get("module")
                    .problem(
                            "'" + module + "' contains no go.mod",
                            "Specify the directory of a Go module, relative to " + folder + ".");
        }
        return new GoBinary(
                module,
                item.get("package").text(),
                item.get("output").text(),
                item.find("tags").map(Yaml::text).orElse(""),
                item.find("ldflags").map(Yaml::text).orElse(""),
                items(item, "conda", Recipes::condaPackage));
    }

    private static CondaPackage condaPackage(Yaml item) {
        item.only(Set.of("package", "sha256"));
        return new CondaPackage(item.get("package").text(), item.get("sha256").text());
    }

    private static ModuleFile moduleFile(Yaml item) {
        item.only(Set.of("module", "path", "output"));
        return new ModuleFile(
                item.get("module").text(),
                item.get("path").text(),
                item.get("output").text());
    }

    private static ProgramPart programPart(Yaml value) {
        value.only(Set.of("anchor", "packages", "libraries", "drivers"));
        return new ProgramPart(
                value.get("anchor").text(),
                value.get("packages").list().stream().map(Yaml::text).toList(),
                value.get("libraries").list().stream().map(Yaml::text).toList(),
                value.at("drivers").map(module -> {
                    module.only(Set.of("anchor", "libraries"));
                    return new ProgramPart.DriverModule(module.get("anchor").text(), module.textListAt("libraries"));
                }));
    }

    private static String within(Path folder, Yaml value) {
        Path path = folder.resolve(value.text()).normalize();
        if (!path.startsWith(folder.normalize()) || !Files.exists(path)) {
            throw value.problem(
                    "'" + value.text() + "' is not in the recipe's directory",
                    "Specify a file or directory in " + folder + ".");
        }
        return value.text();
    }

    private static Duration duration(Yaml value) {
        return TimerText.read(value.text(), Duration.ofSeconds(1))
                .orElseThrow(() -> value.problem(
                        "invalid duration '" + value.text() + "'", "Write seconds or minutes, such as 40s or 5m30s."));
    }
}
