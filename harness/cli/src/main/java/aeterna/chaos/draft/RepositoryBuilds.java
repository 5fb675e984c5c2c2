package aeterna.chaos.draft;

import aeterna.chaos.format.Shell;
import aeterna.chaos.model.CredentialForms;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.FileText;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the image builds of a repository: in Compose and Skaffold files, in Dockerfiles, and in projects that use Jib or ko. */
final class RepositoryBuilds {
    /** Outside git, the root may be any directory, such as a home directory. */
    private static final int MOST_ENTRIES = 50_000;

    private static final Pattern SKIPPED = Pattern.compile(
            "\\.(?!docker$).*|node_modules|vendor|third_party|target|venv|tests?|testdata|e2e|fixtures");
    private static final Pattern COMPOSE = Pattern.compile("(docker-)?compose([._-].*)?\\.ya?ml");
    private static final Pattern DEFAULTED = Pattern.compile("\\$\\{\\w+:?-([^${}]*)}");
    private static final Pattern JIB =
            Pattern.compile("jib-maven-plugin|com\\.google\\.cloud\\.tools\\.jib|plugins\\.jib");
    private static final String DOWNLOADS = "(.*/)?(wheels|wheelhouse|vendor|node_modules)/?";
    private static final String TAG = "\"$CHAOS_IMAGE\"";

    private final Path root;
    private final Programs programs;
    private final List<Path> files = new ArrayList<>();
    private final Map<Path, Dockerfile> dockerfiles = new LinkedHashMap<>();
    private final List<BuildCandidate> candidates = new ArrayList<>();

    RepositoryBuilds(Path root, Programs programs) {
        this.root = root;
        this.programs = programs;
        search();
        // A file that cannot be read only means that less is drafted.
        var unreadable = new ValidationErrors();
        files.stream()
                .filter(Dockerfile::isOne)
                .forEach(file -> unreadable.attempt(() -> dockerfiles.put(file, Dockerfile.read(file))));
        named("skaffold\\.ya?ml").forEach(file -> unreadable.attempt(() -> addSkaffold(file)));
        named(COMPOSE.pattern()).forEach(file -> unreadable.attempt(() -> addCompose(file)));
        dockerfiles.values().stream().filter(file -> !file.isForDevelopment()).forEach(this::addDockerfile);
        named("pom\\.xml|build\\.gradle(\\.kts)?").forEach(file -> unreadable.attempt(() -> addJib(file)));
    }

    /** Breadth first, so that the files near the root come first, and are never cut off by the limit. */
    private void search() {
        var pending = new ArrayDeque<>(List.of(root));
        for (var seen = 0; !pending.isEmpty() && seen < MOST_ENTRIES; ) {
            var directory = pending.remove();
            var names = Objects.requireNonNullElse(directory.toFile().list(), new String[0]);
            seen += names.length;
            for (var name : Stream.of(names)
                    .sorted(Comparator.comparing(String::length).thenComparing(one -> one))
                    .toList()) {
                var path = directory.resolve(name);
                if (Files.isRegularFile(path)) {
                    files.add(path);
                } else if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                        && !SKIPPED.matcher(name).matches()) {
                    pending.add(path);
                }
            }
        }
    }

    Stream<Path> named(String pattern) {
        var wanted = Pattern.compile(pattern).asMatchPredicate();
        return files.stream().filter(file -> wanted.test(file.getFileName().toString()));
    }

    Path root() {
        return root;
    }

    /** In the order of their reliability. */
    List<BuildCandidate> candidates() {
        return candidates;
    }

    /** The images that the Dockerfiles start from. */
    Stream<String> bases() {
        return dockerfiles.values().stream().flatMap(file -> file.bases().stream());
    }

    private void addSkaffold(Path file) {
        for (var document : Yaml.readAll(file)) {
            for (var artifact : document.listAt("build", "artifacts")) {
                var image = artifact.textAt("image");
                var names = image.map(DraftBuilds::lastName).stream().toList();
                var context = file.resolveSibling(artifact.textAt("context").orElse("."))
                        .normalize();
                if (artifact.has("jib")) {
                    var project = context.resolve(artifact.textAt("jib", "project")
                                    .orElse("")
                                    .replace(':', '/')
                                    .replaceFirst("^/", ""))
                            .normalize();
                    if (Files.isDirectory(project)) {
                        candidates.add(jib(file, project, image, names));
                    }
                } else if (Stream.of("ko", "buildpacks", "bazel", "custom").noneMatch(artifact::has)) {
                    var docker = artifact.atOrSelf("docker");
                    addDeclared(file, image, names, context, docker, docker.textsAt("buildArgs"));
                }
            }
        }
    }

    private void addCompose(Path file) {
        Yaml.read(file)
                .expanded()
                .at("services")
                .filter(Yaml::isMapping)
                .map(Yaml::map)
                .orElse(Map.of())
                .forEach((name, service) -> service.at("build").ifPresent(build -> {
                    var context =
                            build.textAt().or(() -> build.textAt("context")).orElse(".");
                    var image = service.textAt("image").map(RepositoryBuilds::withDefaults);
                    var args = new LinkedHashMap<>(build.textsAt("args"));
                    build.textListAt("args").stream()
                            .map(pair -> pair.split("=", 2))
                            .forEach(pair -> args.put(pair[0], pair.length > 1 ? pair[1] : ""));
                    addDeclared(
                            file,
                            image.filter(
                                    text -> !ImageReference.parse(text).name().contains("$")),
                            Stream.concat(image.map(DraftBuilds::lastName).stream(), Stream.of(name))
                                    .toList(),
                            file.resolveSibling(withDefaults(context)).normalize(),
                            build,
                            args);
                }));
    }

    private static String withDefaults(String text) {
        return DEFAULTED.matcher(text).replaceAll("$1");
    }

    /** Adds a build of a Compose or Skaffold file, without the parts that only development uses. */
    private void addDeclared(
            Path source,
            Optional<String> image,
            List<String> names,
            Path context,
            Yaml build,
            Map<String, String> given) {
        var path = context.resolve(withDefaults(build.textAt("dockerfile").orElse("Dockerfile")))
                .normalize();
        if (!Files.isRegularFile(path) || !Files.isDirectory(context) || !context.startsWith(root)) {
            return;
        }
        var declared = Dockerfile.read(path);
        var file = declared.isForDevelopment()
                ? dockerfiles.getOrDefault(path.resolveSibling("Dockerfile"), declared)
                : declared;
        var stage = build.textAt("target").map(RepositoryBuilds::withDefaults);
        var target = stage.filter(file.stages()::contains)
                .filter(Dockerfile.DEVELOPMENT.asMatchPredicate().negate());
        var args = new LinkedHashMap<>(given);
        args.replaceAll((name, value) -> withDefaults(value));
        // Such an argument comes from the environment, or may be a credential.
        args.entrySet()
                .removeIf(arg -> arg.getValue().matches("(?s)|null|.*(\\$|\\{\\{).*")
                        || CredentialForms.isSensitive(arg.getKey()));
        var doubts = new ArrayList<String>();
        if (declared.isForDevelopment() || !target.equals(stage)) {
            doubts.add("the build for production, as " + source.getFileName() + " has one for development");
        }
        var dropped =
                given.keySet().stream().filter(name -> !args.containsKey(name)).toList();
        if (!dropped.isEmpty()) {
            doubts.add("it needs no value for " + String.join(", ", dropped));
        }
        candidates.add(new BuildCandidate(
                source, image, names, context, Optional.of(file), file.keys(context, target, args), doubts));
    }

    private void addDockerfile(Dockerfile file) {
        var context = file.context(root);
        var variant = file.variant().filter(name -> !name.matches("(?i)prod(uction)?|release"));
        var names = variant.map(List::of)
                .orElseGet(() -> Stream.of(file.path().getParent(), context)
                        .map(directory -> String.valueOf(directory.getFileName()))
                        .distinct()
                        .limit(context.equals(root) && !file.isInPackagingDirectory() ? 1 : 2)
                        .toList());
        candidates.add(new BuildCandidate(
                file.path(),
                Optional.empty(),
                names,
                context,
                Optional.of(file),
                file.keys(context, Optional.empty(), Map.of()),
                List.of()));
    }

    /** The builds of single stages. A stage is an image only if a workload is named after it. */
    Stream<BuildCandidate> stages() {
        return dockerfiles.values().stream()
                .filter(file -> !file.isForDevelopment() && file.variant().isEmpty())
                .flatMap(file -> file.stages().stream().map(stage -> {
                    var context = file.context(root);
                    return new BuildCandidate(
                            file.path(),
                            Optional.empty(),
                            List.of(stage),
                            context,
                            Optional.of(file),
                            file.keys(context, Optional.of(stage), Map.of()),
                            List.of());
                }));
    }

    private void addJib(Path file) {
        var text = FileText.of(file);
        var project = file.getParent();
        // The parent of several modules only declares the plugin.
        if (JIB.matcher(text).find() && Files.isDirectory(project.resolve("src"))) {
            candidates.add(jib(file, project, Optional.empty(), List.of(String.valueOf(project.getFileName()))));
        }
    }

    private BuildCandidate jib(Path source, Path project, Optional<String> image, List<String> names) {
        var command = Files.exists(project.resolve("pom.xml"))
                ? program(project, "mvnw", "mvn") + " compile jib:dockerBuild -Dimage=" + TAG
                : program(project, "gradlew", "gradle") + " jibDockerBuild --image=" + TAG;
        return new BuildCandidate(
                source,
                image,
                names,
                project,
                Optional.empty(),
                Map.of("run", YamlText.of(command)),
                List.of("the command for Jib"));
    }

    /** The build with what its Dockerfile copies and the repository lacks. A revision has neither downloads nor compiled code. */
    BuildCandidate completed(BuildCandidate build) {
        var context = build.context();
        var lacking = build.dockerfile()
                .map(file -> uncommitted(file.copied(), context))
                .orElse(List.of());
        if (lacking.isEmpty()) {
            return build;
        }
        var keys = new LinkedHashMap<>(build.keys());
        if (lacking.stream().allMatch(path -> path.matches(DOWNLOADS) && Files.exists(context.resolve(path)))) {
            keys.put("untracked", StackDraft.list(lacking));
            return build.with(keys, "every revision can use the working tree's " + String.join(", ", lacking));
        }
        var compile = compilation(context, lacking.get(0));
        if (compile.isEmpty() || keys.containsKey("target") || keys.containsKey("args")) {
            return build.with(
                    keys,
                    "it copies " + lacking.get(0)
                            + ", which is not committed. If a command creates that, build with 'run'");
        }
        var file = StackDraft.relative(build.dockerfile().orElseThrow().path(), context);
        var command = compile.get() + " && docker build --file " + Shell.quote(file) + " --tag " + TAG + " .";
        return build.with(Map.of("run", YamlText.of(command)), "the command that creates " + lacking.get(0));
    }

    private List<String> uncommitted(List<String> paths, Path context) {
        var inside = paths.stream()
                .filter(path -> !path.matches("\\./?|.*\\.\\..*"))
                .distinct()
                .toList();
        var ignored = inside.isEmpty()
                        || Files.notExists(root.resolve(".git"))
                        || programs.find("git").isEmpty()
                ? List.<String>of()
                : programs.capture(Invocation.of("git", "check-ignore", "--")
                                .and(inside)
                                .in(context))
                        .out()
                        .lines()
                        .toList();
        return inside.stream()
                .filter(path -> ignored.contains(path) || Files.notExists(context.resolve(path)))
                .toList();
    }

    /** The command of Maven or Gradle, if the path is among its results. */
    private Optional<String> compilation(Path project, String path) {
        if (path.matches("(.*/)?target(/.*)?") && Files.exists(project.resolve("pom.xml"))) {
            return Optional.of(program(project, "mvnw", "mvn") + " package -DskipTests");
        }
        var gradle = Stream.of("build.gradle", "build.gradle.kts")
                .map(project::resolve)
                .anyMatch(Files::exists);
        return gradle && path.matches("(.*/)?build(/.*)?")
                ? Optional.of(program(project, "gradlew", "gradle") + " assemble")
                : Optional.empty();
    }

    /** The nearest wrapper script, relative to the project, or else the installed program. */
    private String program(Path project, String wrapper, String installed) {
        return Stream.iterate(project, above -> above != null && above.startsWith(root), Path::getParent)
                .map(above -> above.resolve(wrapper))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(script -> (script.getParent().equals(project) ? "./" : "") + project.relativize(script))
                .orElse(installed);
    }

    /** The build of a {@code ko://} reference, in the Go module that has its package. */
    Optional<BuildCandidate> ko(String reference) {
        var path = reference.substring("ko://".length());
        var command = "docker tag \"$(ko build --local " + Shell.quote(path) + ")\" " + TAG;
        return named("go\\.mod")
                .filter(file -> path.startsWith("./")
                        || FileText.of(file)
                                .lines()
                                .anyMatch(line -> line.startsWith("module ")
                                        && (path + "/")
                                                .startsWith(line.substring("module ".length())
                                                                .strip() + "/")))
                .reduce((outer, inner) -> path.startsWith("./") ? outer : inner)
                .map(file -> new BuildCandidate(
                        file,
                        Optional.of(reference),
                        List.of(),
                        file.getParent(),
                        Optional.empty(),
                        Map.of("run", YamlText.of(command)),
                        List.of("the command for ko")));
    }
}
