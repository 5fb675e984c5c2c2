package aeterna.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One word for one thing: no name stands for two types, and words that were replaced do not come back. */
class WordsTest {
    private static final Pattern TYPE =
            Pattern.compile("^\\s*(?:(?:public|private|protected|static|final|sealed|non-sealed|abstract) )*"
                    + "(?:class|record|interface|enum|@interface) (\\w+)");

    /** Always written with the type that it is a kind of, as in {@code Flaw.Kind}. */
    private static final Set<String> QUALIFIED = Set.of("Kind");

    /** Kinds of Kubernetes objects that something else could be called after by mistake. */
    private static final Set<String> KUBERNETES = Set.of(
            "ConfigMap",
            "CronJob",
            "DaemonSet",
            "Deployment",
            "Endpoints",
            "Event",
            "Ingress",
            "Job",
            "Lease",
            "Namespace",
            "NetworkPolicy",
            "Pod",
            "ReplicaSet",
            "Role",
            "Secret",
            "Service",
            "StatefulSet");

    /** What a thing was called, and what it is called now. */
    private static final Map<String, String> REPLACED = new TreeMap<>(Map.ofEntries(
            Map.entry("Pharmacy", "Installer"),
            Map.entry("Mending", "TestbedRepair"),
            Map.entry("Knocking", "NetworkPolicyProbe"),
            Map.entry("Census", "Readiness"),
            Map.entry("Vigil", "OrphanHealer"),
            Map.entry("Lookout", "StatusCollector"),
            Map.entry("Machinery", "TargetResolver"),
            Map.entry("NodesStruck", "NodeFault"),
            Map.entry("Surroundings", "AttemptContext"),
            Map.entry("Voidance", "InconclusiveException"),
            Map.entry("MissingProcessors", "CpuStarvation"),
            Map.entry("Happening", "TimelineEvent"),
            Map.entry("coldest", "firstNotWarmedUp"),
            Map.entry("darkest", "firstUnserved"),
            Map.entry("restless", "firstUnsettled"),
            Map.entry("unended", "firstUndecided"),
            Map.entry("hoard", "stressMemory"),
            Map.entry("Equipment", "Prerequisites"),
            Map.entry("EarlierParts", "ResumedRun")));

    /** Patterns that user-facing text and comments must not contain, each with the standard term. */
    private static final Map<String, String> PHRASES = new TreeMap<>(Map.ofEntries(
            Map.entry("control groups?", "cgroup"),
            Map.entry("processors?", "CPU"),
            Map.entry("for want of", "because of a lack of"),
            Map.entry("clusters? of others|foreign clusters?|not the harness's own", "existing cluster"),
            Map.entry("of (one's|your) own", "custom"),
            Map.entry("ways? in(to)?(?! which)", "endpoint"),
            Map.entry("ways? back", "rollback"),
            Map.entry("mend(s|ed|ing)?", "fix"),
            Map.entry("anew", "again"),
            Map.entry("folders?", "directory"),
            Map.entry("99 of 100", "p99"),
            Map.entry("pod of a pod", "pod"),
            Map.entry("the HA page", "Aeterna's HA requirements"),
            Map.entry("whoever|whom", "the subject's name")));

    private static final Pattern STRING = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"");

    /** Also matches literals, so that comment markers inside them are skipped. */
    private static final Pattern COMMENT =
            Pattern.compile("(?s)\"\"\".*?\"\"\"|" + STRING.pattern() + "|'\\\\?.'|(/\\*.*?\\*/|(?://[^\n]*\\s*)++)");

    private static final Path SELF = Path.of("src/test/java/aeterna/chaos/WordsTest.java");

    @Test
    void oneNameIsOneType() {
        Map<String, List<String>> places = new TreeMap<>();
        mainSources("harness", "scenarios/java")
                .forEach((file, lines) -> lines.forEach(line -> {
                    var type = TYPE.matcher(line);
                    if (type.find() && !QUALIFIED.contains(type.group(1))) {
                        places.computeIfAbsent(type.group(1), name -> new ArrayList<>())
                                .add(file.toString());
                    }
                }));
        assertThat(places).hasSizeGreaterThan(300);
        places.values().removeIf(found -> found.size() == 1);
        assertThat(places).isEmpty();
    }

    @Test
    void noTypeIsCalledLikeAKubernetesObject() {
        var called = mainSources("harness", "scenarios/java").values().stream()
                .flatMap(List::stream)
                .map(TYPE::matcher)
                .filter(type -> type.find() && KUBERNETES.contains(type.group(1)))
                .map(type -> type.group(1));
        assertThat(called).isEmpty();
    }

    @Test
    void replacedWordsDoNotComeBack() {
        var old = Pattern.compile("\\b(" + String.join("|", REPLACED.keySet()) + ")\\b");
        var complaints = new ArrayList<String>();
        sources("harness", "scenarios/java", "src/test/java", "docs").forEach((file, lines) -> {
            for (var i = 0; i < lines.size(); i++) {
                var word = old.matcher(lines.get(i));
                if (!file.equals(SELF) && word.find()) {
                    complaints.add(file + ":" + (i + 1) + ": " + word.group() + " is called "
                            + REPLACED.get(word.group()) + " now");
                }
            }
        });
        assertThat(complaints).isEmpty();
    }

    /** Checks docs, manifests, profiles, examples, package descriptions and the strings of the sources. */
    @Test
    void usersReadStandardTerms() {
        var texts = sources("README.md", "CONTRIBUTING.md", "docs", "stack", "kind-config", "examples", "scenarios");
        mainSources("harness", "images/netops")
                .forEach((file, lines) -> texts.put(
                        file,
                        file.endsWith("package-info.java")
                                ? lines
                                : lines.stream().map(WordsTest::strings).toList()));
        var complaints = new ArrayList<String>();
        PHRASES.forEach((phrase, term) -> {
            var pattern = wholeWords(phrase);
            texts.forEach((file, lines) -> {
                for (var i = 0; i < lines.size(); i++) {
                    var found = pattern.matcher(lines.get(i));
                    if (found.find()) {
                        complaints.add(file + ":" + (i + 1) + ": '" + found.group() + "': write " + term);
                    }
                }
            });
        });
        assertThat(texts).hasSizeGreaterThan(500);
        assertThat(complaints).isEmpty();
    }

    @Test
    void commentsUseStandardTerms() {
        var main = mainSources("harness", "images/netops");
        assertThat(main).hasSizeGreaterThan(500).containsKey(Path.of("images/netops/main.go"));
        assertThat(main.entrySet().stream()
                        .flatMap(file -> bannedInComments(String.join("\n", file.getValue()))
                                .map(found -> file.getKey() + ": " + found)))
                .isEmpty();
    }

    @Test
    void phrasesAreFoundAcrossCommentLinesButNotInIdentifiers() {
        assertThat(bannedInComments("/** The way\n * back. */ char quote = '\"'; // control\n // groups"))
                .containsExactly("'control groups': write cgroup", "'way back': write rollback");
        assertThat(bannedInComments("/** @param folder see {@code folder} */ var folder = \"// anew\";"))
                .isEmpty();
    }

    private static Stream<String> bannedInComments(String source) {
        var prose = COMMENT.matcher(source)
                .results()
                .filter(match -> match.group(1) != null)
                .map(match -> match.group(1)
                        .replaceAll("\n\\s*(\\*|//) *", " ")
                        .replaceAll("@param \\w+|\\{@\\w+ [^}]*}", ""))
                .collect(Collectors.joining("\n"));
        return PHRASES.entrySet().stream()
                .flatMap(phrase -> wholeWords(phrase.getKey())
                        .matcher(prose)
                        .results()
                        .map(found -> "'" + found.group() + "': write " + phrase.getValue()));
    }

    private static Pattern wholeWords(String phrase) {
        return Pattern.compile("(?i)(?<![\\w/.-])(" + phrase + ")(?![\\w-])");
    }

    private static String strings(String line) {
        return STRING.matcher(line).results().map(MatchResult::group).collect(Collectors.joining(" "));
    }

    private static Map<Path, List<String>> sources(String... folders) {
        return Stream.of(folders)
                .flatMap(folder -> files(Path.of(folder)).stream())
                .collect(Collectors.toMap(file -> file, WordsTest::lines, (one, same) -> one, TreeMap::new));
    }

    private static Map<Path, List<String>> mainSources(String... directories) {
        var sources = sources(directories);
        sources.keySet().removeIf(file -> file.toString().contains("/src/test/"));
        return sources;
    }

    /** Deprecated aliases are left out: they keep their released names. */
    private static List<Path> files(Path folder) {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().matches(".*\\.(java|go|md|yaml)"))
                    .filter(file -> !file.toString().matches(".*/(target|deprecated|resources)/.*"))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
