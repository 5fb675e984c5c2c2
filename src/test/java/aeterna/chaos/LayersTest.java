package aeterna.chaos;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.INTERFACES;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.History;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The layers of the design: who may know whom. */
class LayersTest {
    private static final String ROOT = "aeterna.chaos";

    /** Fewer classes than this, and the rules have been looking at nothing. */
    private static final int LEAST_CLASSES = 150;

    /** Each package and the other packages of the project that it may know; only the front doors know whom they like. */
    private static final Map<String, Set<String>> MAY_KNOW = new TreeMap<>(Map.ofEntries(
            Map.entry("model", Set.of()),
            Map.entry("simulation.truth", Set.of()),
            Map.entry("archive", Set.of()),
            Map.entry("time", Set.of("model")),
            Map.entry("yaml", Set.of("model")),
            Map.entry("process", Set.of("model", "time")),
            Map.entry("topology", Set.of("model", "format", "yaml", "time")),
            Map.entry("manifest", Set.of("model", "yaml", "process", "format")),
            Map.entry("format", Set.of("model")),
            Map.entry("history", Set.of("model", "format")),
            Map.entry("journal", Set.of("model", "time", "format", "cluster", "fault.catalog")),
            Map.entry("expect", Set.of("model", "format", "yaml", "time", "verdict.trial")),
            Map.entry("floor", Set.of("model", "yaml", "manifest")),
            Map.entry("attribution", Set.of("model")),
            Map.entry("gate", Set.of("model", "attribution", "verdict.trial")),
            Map.entry("verdict.trial", Set.of("model")),
            Map.entry("verdict", Set.of("model", "attribution", "check")),
            Map.entry("consistency", Set.of("model")),
            Map.entry("check", Set.of("model", "attribution", "consistency", "extension", "yaml")),
            Map.entry(
                    "run",
                    Set.of(
                            "model",
                            "time",
                            "cluster",
                            "journal",
                            "format",
                            "history",
                            "fault",
                            "workload",
                            "attribution",
                            "check",
                            "verdict",
                            "verdict.trial")),
            Map.entry("console", Set.of("model", "time", "format")),
            Map.entry("image", Set.of("model", "format", "time", "yaml", "process", "archive")),
            Map.entry("doctor", Set.of("model", "time", "yaml", "process", "image"))));

    /** What the design keeps apart: these packages do not know each other. */
    private static final Set<String> PEERS = Set.of("fault", "workload", "stack", "check", "audit", "report");

    private static final Set<String> FRONT_DOORS = Set.of("cli", "junit", "wiring", "release", "session", "scenarios");

    private static JavaClasses harness;

    @BeforeAll
    static void read() {
        harness = new ClassFileImporter()
                .withImportOption(location -> !location.contains("/test-classes/") && !location.contains("-tests.jar"))
                .importPackages(ROOT);
    }

    @Test
    void thereIsSomethingToLookAt() {
        assertThat(harness).hasSizeGreaterThan(LEAST_CLASSES);
        var packages = new TreeSet<String>();
        harness.forEach(found -> packages.add(found.getPackageName()));
        assertThat(packages)
                .contains(
                        ROOT + ".cluster",
                        ROOT + ".cluster.docker",
                        ROOT + ".cluster.existing",
                        ROOT + ".cluster.k3s",
                        ROOT + ".cluster.kind",
                        ROOT + ".cluster.kube",
                        ROOT + ".run",
                        ROOT + ".cli")
                .containsAll(MAY_KNOW.keySet().stream().map(LayersTest::named).toList());
    }

    static Stream<String> lowPackages() {
        return MAY_KNOW.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("lowPackages")
    void aLowPackageKnowsOnlyThoseBelowIt(String name) {
        String[] allowed = Stream.concat(
                        Stream.of(named(name) + ".."),
                        MAY_KNOW.get(name).stream().map(known -> named(known) + ".."))
                .toArray(String[]::new);
        check(classes()
                .that()
                .resideInAPackage(named(name) + "..")
                .should()
                .onlyDependOnClassesThat(not(resideInAPackage(ROOT + "..")).or(resideInAnyPackage(allowed))));
    }

    @Test
    void thePortsKnowTheModelAndNoAdapter() {
        check(classes()
                .that()
                .resideInAnyPackage(named("cluster"), named("cluster.state"))
                .should()
                .onlyDependOnClassesThat(not(resideInAPackage(ROOT + ".."))
                        .or(resideInAnyPackage(
                                named("cluster"),
                                named("cluster.state"),
                                named("model.."),
                                named("format"),
                                named("time"),
                                named("yaml")))));
    }

    @Test
    void whatAnyClusterOfContainersNeedsKnowsNoDistributionAndNoKubernetesClient() {
        check(classes()
                .that()
                .resideInAPackage(named("cluster.docker.."))
                .should()
                .onlyDependOnClassesThat(not(resideInAPackage(ROOT + ".."))
                        .or(resideInAnyPackage(
                                named("cluster.docker.."),
                                named("cluster"),
                                named("cluster.state"),
                                named("archive"),
                                named("model.."),
                                named("process"),
                                named("time")))));
        check(classes()
                .that()
                .resideInAPackage(named("cluster.k3s"))
                .should()
                .onlyDependOnClassesThat(not(resideInAPackage(ROOT + ".."))
                        .or(resideInAnyPackage(
                                named("cluster.k3s"),
                                named("cluster.docker.."),
                                named("cluster"),
                                named("cluster.state"),
                                named("model..")))));
        check(classes()
                .that()
                .resideInAPackage(named("cluster.kind"))
                .should()
                .onlyDependOnClassesThat(not(resideInAPackage(ROOT + ".."))
                        .or(resideInAnyPackage(
                                named("cluster.kind"),
                                named("cluster.docker.."),
                                named("cluster"),
                                named("cluster.state"),
                                named("model.."),
                                named("process")))));
    }

    static Stream<String> peers() {
        return PEERS.stream().sorted();
    }

    @ParameterizedTest
    @MethodSource("peers")
    void peersDoNotKnowEachOther(String peer) {
        String[] others = PEERS.stream()
                .filter(other -> !other.equals(peer))
                .map(other -> named(other) + "..")
                .toArray(String[]::new);
        check(noClasses()
                .that()
                .resideInAPackage(named(peer) + "..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(others)
                .allowEmptyShould(true));
    }

    /** Its plan defines experiments, so it needs faults, workloads and promises. */
    @Test
    void aeternasComponentsKnowNoPeerOfTheStackPackage() {
        String[] peers = PEERS.stream()
                .filter(peer -> !peer.equals("stack"))
                .map(peer -> named(peer) + "..")
                .toArray(String[]::new);
        check(noClasses()
                .that()
                .resideInAnyPackage(named("aeterna"), named("aeterna.client"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(peers));
    }

    @Test
    void theRunnerKnowsNoConcreteFault() {
        check(noClasses()
                .that()
                .resideInAPackage(named("run") + "..")
                .should()
                .dependOnClassesThat(resideInAPackage(named("fault") + "..")
                        .and(not(INTERFACES))
                        .and(new DescribedPredicate<>("are concrete faults") {
                            @Override
                            public boolean test(JavaClass found) {
                                return found.getAllRawInterfaces().stream()
                                                .anyMatch(type -> type.getName().equals(named("fault") + ".Fault"))
                                        && !found.getModifiers().contains(JavaModifier.ABSTRACT);
                            }
                        })));
    }

    /** What differs for an upgrade is in its {@code FaultCourse}. */
    @Test
    void anAttemptKnowsNoKindOfFault() {
        check(noClasses()
                .that()
                .haveFullyQualifiedName(named("run.Attempt"))
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*(Upgrade|ReleaseEvent).*")
                .orShould()
                .callMethod(History.class, "isUpgrade"));
    }

    /** The drawing in {@code docs/project/architecture.md}: a package knows those on lower lines, and none is missing. */
    @Test
    void theDrawingOfThePackagesIsTrue() throws IOException {
        var drawing = Files.readAllLines(Path.of("docs/project/architecture.md")).stream()
                .dropWhile(line -> !line.equals("## Packages"))
                .dropWhile(line -> !line.startsWith("```"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("```"))
                .toList();
        var lines = new TreeMap<String, Integer>();
        for (var line = 0; line < drawing.size(); line++) {
            var place = line;
            Pattern.compile("[\\w.]+")
                    .matcher(drawing.get(line))
                    .results()
                    .forEach(name -> lines.put(named(name.group()), place));
        }
        // A subpackage that is not drawn counts as its parent.
        var packages = new HashMap<JavaClass, String>();
        Function<JavaClass, String> drawn = found -> packages.computeIfAbsent(
                found,
                type -> lines.descendingKeySet().stream()
                        .filter(name -> (type.getBaseComponentType().getPackageName() + ".").startsWith(name + "."))
                        .findFirst()
                        .orElse(type.getPackageName()));
        assertThat(harness.stream().map(drawn).collect(Collectors.toSet())).isEqualTo(lines.keySet());
        assertThat(harness.stream()
                        .flatMap(found -> found.getDirectDependenciesFromSelf().stream())
                        .filter(known -> {
                            var from = drawn.apply(known.getOriginClass());
                            var to = drawn.apply(known.getTargetClass().getBaseComponentType());
                            return !from.equals(to) && lines.containsKey(to) && lines.get(to) <= lines.get(from);
                        })
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    @Test
    void theJudgeCannotSeeTheGroundTruth() {
        only("the ground truth", Set.of("simulation", "cli"), named("simulation.truth"));
    }

    @Test
    void packagesFormNoCycles() {
        var packages = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return type.getName().startsWith(ROOT)
                        ? SliceIdentifier.of(type.getBaseComponentType().getPackageName())
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "packages";
            }
        };
        check(slices().assignedFrom(packages).should().beFreeOfCycles());
    }

    /** What a run is asked for is handed over as a {@link aeterna.chaos.wiring.RunRequest}. */
    @Test
    void noOptionTravelsAsASystemProperty() {
        check(noClasses().should().callMethod(System.class, "setProperty", String.class, String.class));
    }

    @Test
    void onlyTheFrontDoorsWire() {
        String[] doors = FRONT_DOORS.stream().map(door -> named(door) + "..").toArray(String[]::new);
        check(noClasses()
                .that()
                .resideOutsideOfPackages(doors)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(doors));
        String[] adapters = {
            named("cluster.docker") + "..",
            named("cluster.k3s") + "..",
            named("cluster.kind") + "..",
            named("cluster.existing") + "..",
            named("cluster.kube") + "..",
            named("console") + ".."
        };
        check(noClasses()
                .that()
                .resideOutsideOfPackages(Stream.concat(Arrays.stream(doors), Arrays.stream(adapters))
                        .toArray(String[]::new))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(adapters));
    }

    @Test
    void eachLibraryHasItsHome() {
        only("the Kubernetes client", Set.of("cluster.kube"), "io.fabric8.kubernetes.client..");
        only("the Kubernetes model", Set.of("cluster", "stack", "fault", "audit"), "io.fabric8.kubernetes.api.model..");
        only("Testcontainers", Set.of("cluster.docker", "cluster.k3s"), "org.testcontainers..");
        only("the Docker client", Set.of("cluster.docker", "cluster.k3s"), "com.github.dockerjava..");
        only("Allure and Micrometer", Set.of("report"), "io.qameta.allure..", "io.micrometer..");
        only("JUnit", Set.of("junit", "scenarios", "cli", "extension.testing"), "org.junit..");
        only("picocli", Set.of("cli"), "picocli..");
        only("Awaitility", Set.of("time"), "org.awaitility..");
        only("the YAML parser", Set.of("yaml", "extension.testing"), "org.snakeyaml..");
    }

    @Test
    void timeIsReadAndSpentInOnePlace() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage(named("time") + "..")
                .should()
                .callMethod(Thread.class, "sleep", long.class)
                .orShould()
                .callMethod(Thread.class, "sleep", long.class, int.class)
                .orShould()
                .callMethod(TimeUnit.class, "sleep", long.class)
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(LocalDateTime.class, "now")
                .orShould()
                .callMethod(ZonedDateTime.class, "now")
                .orShould()
                .callMethod(OffsetDateTime.class, "now")
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(ScheduledExecutorService.class)
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Delayed.class)
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Timer.class));
    }

    private static void only(String what, Set<String> homes, String... packages) {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(
                        homes.stream().map(home -> named(home) + "..").toArray(String[]::new))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packages)
                .as(what + " stays in " + homes));
    }

    private static void check(ArchRule rule) {
        rule.check(harness);
    }

    private static String named(String name) {
        return ROOT + "." + name;
    }
}
