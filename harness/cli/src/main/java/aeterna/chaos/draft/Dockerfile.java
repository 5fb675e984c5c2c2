package aeterna.chaos.draft;

import aeterna.chaos.yaml.FileText;
import aeterna.chaos.yaml.YamlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a Dockerfile reveals about its build.
 *
 * @param bases the images that its stages start from
 * @param stages the names of its stages
 * @param copied the paths that it copies from the context
 */
record Dockerfile(Path path, List<String> bases, List<String> stages, List<String> copied) {
    private static final Pattern NAME = Pattern.compile("(?i)(?:(.+)[._-])?(?:Docker|Container)file(?:[._-](.+))?");
    private static final Pattern NOT_ONE = Pattern.compile(
            "(?i).*\\.(dockerignore|md|txt|java|go|py|js|ts|rs|rb|sh|ya?ml|json|j2|te?mpl|template|in)");

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)}?");

    /** The variants of a build that are not deployed. */
    static final Pattern DEVELOPMENT =
            Pattern.compile("(?i)(.*[._-])?(dev|development|debug|tests?|testing|local|e2e)");

    static boolean isOne(Path file) {
        var name = file.getFileName().toString();
        return NAME.matcher(name).matches() && !NOT_ONE.matcher(name).matches();
    }

    static Dockerfile read(Path path) {
        var bases = new ArrayList<String>();
        var stages = new ArrayList<String>();
        var copied = new ArrayList<String>();
        var defaults = new HashMap<String, String>();
        for (var line : FileText.of(path).replaceAll("\\\\\\h*\\R", " ").lines().toList()) {
            var words = Stream.of(VARIABLE.matcher(line.strip())
                            .replaceAll(
                                    use -> Matcher.quoteReplacement(defaults.getOrDefault(use.group(1), use.group())))
                            .split("[\\s\\[\\]\",]+", -1))
                    .filter(word -> !word.isEmpty() && !word.startsWith("--"))
                    .toList();
            var instruction = words.size() < 2 ? "" : words.get(0).toUpperCase(Locale.ROOT);
            if (instruction.equals("ARG") && words.get(1).matches("\\w+=.+")) {
                var pair = words.get(1).split("=", 2);
                defaults.put(pair[0], pair[1]);
            } else if (instruction.equals("FROM")) {
                if (!stages.contains(words.get(1))) {
                    bases.add(words.get(1));
                }
                words.stream().skip(3).limit(1).forEach(stages::add);
            } else if (instruction.matches("COPY|ADD") && !line.contains("--from=")) {
                // Only a pattern's directory must exist. Variables, URLs and here-documents prove nothing.
                words.subList(1, words.size() - 1).stream()
                        .map(word -> word.replaceFirst("/[^/]*\\*.*", ""))
                        .filter(word -> word.matches("[\\w./@+-]+"))
                        .map(word -> word.replaceFirst("^/+", ""))
                        .forEach(copied::add);
            }
        }
        return new Dockerfile(path, bases, stages, copied);
    }

    /** The rest of its file name, such as {@code api} for {@code Dockerfile.api}. */
    Optional<String> variant() {
        var name = NAME.matcher(path.getFileName().toString());
        return name.matches()
                ? Optional.ofNullable(name.group(1)).or(() -> Optional.ofNullable(name.group(2)))
                : Optional.empty();
    }

    boolean isForDevelopment() {
        return variant().filter(DEVELOPMENT.asMatchPredicate()).isPresent();
    }

    /** The nearest directory, from its own up to the root, that has most of what it copies. */
    Path context(Path root) {
        var own = path.getParent();
        var start =
                !own.equals(root) && copied.stream().allMatch(one -> one.matches("\\./?")) && isInPackagingDirectory()
                        ? own.getParent()
                        : own;
        return Stream.iterate(start, above -> above != null && above.startsWith(root), Path::getParent)
                .min(Comparator.comparing(above -> missingIn(above).size()))
                .orElse(own);
    }

    /** A directory such as {@code docker} holds Dockerfiles, and not the sources. */
    boolean isInPackagingDirectory() {
        return String.valueOf(path.getParent().getFileName())
                .matches("(?i)\\.?docker(files)?|build|containers?|deploy(ments?)?|ci");
    }

    /** The copied paths that a context lacks. */
    private List<String> missingIn(Path context) {
        return copied.stream()
                .filter(one -> Files.notExists(context.resolve(one)))
                .toList();
    }

    /** The keys of a build of this file. */
    Map<String, String> keys(Path context, Optional<String> target, Map<String, String> args) {
        var keys = new LinkedHashMap<String, String>();
        if (!path.equals(context.resolve("Dockerfile"))) {
            keys.put("dockerfile", YamlText.of(StackDraft.relative(path, context)));
        }
        target.ifPresent(stage -> keys.put("target", YamlText.of(stage)));
        if (!args.isEmpty()) {
            keys.put("args", YamlText.of(args));
        }
        return keys;
    }
}
