package aeterna.chaos;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.format.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher, under common host settings, with a one-class project that prints how it was started. */
class LauncherTest {
    private static final String MAIN = """
        package aeterna.chaos.cli;

        class Main {
            public static void main(String[] arguments) {
                System.out.println("arguments " + String.join("|", arguments));
                System.out.println("home is there " + new java.io.File(System.getProperty("chaos.home"), "pom.xml").exists());
                System.out.println("number " + String.format("%d", 42) + " " + "title".toUpperCase());
                System.out.println("proxies " + System.getenv("https_proxy") + " " + System.getenv("NO_PROXY"));
                System.out.println("class path " + System.getProperty("java.class.path"));
                System.out.println("terminal " + Boolean.getBoolean("chaos.terminal"));
                System.out.println("plain " + Boolean.getBoolean("chaos.plain"));
                System.out.println("options " + java.lang.management.ManagementFactory.getRuntimeMXBean().getInputArguments());
                System.out.println("log " + System.getProperty("org.slf4j.simpleLogger.logFile"));
            }
        }
        """;

    @TempDir
    private static Path folder;

    private static Path checkout;

    @BeforeAll
    static void project() throws IOException {
        checkout = made("My Projects é/it's \"here\"");
        program("mvn", "echo Apache Maven 3.10.3");
    }

    private static Path made(String name) throws IOException {
        var project = folder.resolve(name);
        var source = Files.createDirectories(project.resolve("harness/cli/src/main/java/aeterna/chaos/cli"));
        for (var empty : List.of("scenarios/java", "target/launch")) {
            Files.createDirectories(project.resolve(empty));
        }
        Files.writeString(source.resolve("Main.java"), MAIN);
        Files.writeString(project.resolve("pom.xml"), "<project/>");
        for (var module : List.of("cli", "core")) {
            var directory = project.resolve("harness").resolve(module);
            var services = Files.createDirectories(directory.resolve("src/main/resources/META-INF/services"));
            Files.writeString(services.resolve("Service"), module + "\n");
            Files.writeString(directory.resolve("pom.xml"), "<project/>");
        }
        // Written after the POMs, so that the launcher does not fetch libraries.
        Files.writeString(project.resolve("target/launch/classpath"), "nothing.jar");
        Files.copy(Path.of("chaos"), project.resolve("chaos"), COPY_ATTRIBUTES);
        return project;
    }

    private static void program(String name, String script) throws IOException {
        var file = folder.resolve("bin").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void compilesAndRunsInAnyFolderAndLocale() throws Exception {
        assertThat(run(Map.of("LC_ALL", "C"), "list", "two words"))
                .contains("arguments list|two words", "home is there true", "number 42 TITLE", "terminal false");
        assertThat(run(Map.of("JAVA_TOOL_OPTIONS", "-Duser.language=ar -Duser.country=EG"), "list"))
                .contains("number 42 TITLE");
        assertThat(run(Map.of("JAVA_TOOL_OPTIONS", "-Duser.language=tr"), "list"))
                .contains("number 42 TITLE");
    }

    @Test
    void aRuntimeInJavaHomeGivesWayToTheJdkOnThePath() throws Exception {
        program("../runtime/bin/java", "exec '" + jdk().resolve("bin/java") + "' \"$@\"");
        var runtime = folder.resolve("runtime").toString();
        assertThat(run(Map.of("JAVA_HOME", runtime), "list")).contains("arguments list");
        assertThat(run(
                        Map.of("JAVA_HOME", runtime, "PATH", folder.resolve("bin") + ":" + withoutJava()),
                        "--no-install"))
                .contains("JAVA_HOME, " + runtime + ", has no compiler");
    }

    @Test
    void programsGetTheVariablesOfProxiesInBothCases() throws Exception {
        assertThat(run(
                        Map.of("HTTPS_PROXY", "http://me:a b@corp_proxy.invalid:1", "no_proxy", ".corp.example"),
                        "list"))
                .contains("proxies http://me:a b@corp_proxy.invalid:1 .corp.example");
    }

    @Test
    void whatLibrariesSayIsKeptApart() throws Exception {
        assertThat(run(Map.of("NO_COLOR", "1", "TERM", ""), "run"))
                .contains("terminal false", "plain true", "log " + checkout.toRealPath() + "/target/launch/run.log");
    }

    @Test
    void theAuditHasItsOwnHeapSizesUnlessTheUserSetsAny() throws Exception {
        assertThat(run(Map.of(), "audit"))
                .contains("-Xms", "-Xmn", "UseSerialGC")
                .doesNotContain("-Xmx");
        assertThat(run(Map.of(), "list")).contains("arguments list").doesNotContain("-Xmn");
        assertThat(run(Map.of("JDK_JAVA_OPTIONS", "-Xmx32m"), "audit"))
                .contains("arguments audit")
                .doesNotContain("-Xmn");
        assertThat(run(Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -XX:MaxHeapSize=64m"), "audit"))
                .contains("arguments audit")
                .doesNotContain("-Xmn", "UseSerialGC");
    }

    @Test
    void upCompletesTheClassArchiveBeforeItReturns() throws Exception {
        var project = made("without an archive");
        run(project, Map.of(), "up");
        assertThat(project.resolve("target/launch/testbed.jsa")).exists();
    }

    @Test
    void theBenchmarksAreCompiledOnDemand() throws Exception {
        var project = made("with benchmarks");
        var source = Files.createDirectories(project.resolve("harness/bench/src/main/java"));
        Files.writeString(source.resolve("Bench.java"), "class Bench {}");
        assertThat(run(project, Map.of(), "run")).contains("-Dchaos.launched=").doesNotContain("bench.jar");
        assertThat(project.resolve("target/launch/classes/Bench.class")).doesNotExist();
        assertThat(run(project, Map.of(), "help", "bench")).contains("bench.jar");
        assertThat(project.resolve("target/launch/bench-classes/Bench.class")).exists();
    }

    @Test
    void theServiceFilesOfAllModulesAreKept() throws Exception {
        run(Map.of(), "list");
        assertThat(checkout.resolve("target/launch/classes/META-INF/services/Service"))
                .hasContent("cli\ncore");
    }

    @Test
    void extensionsAreAppendedToTheClassPath() throws Exception {
        run(Map.of(), "list");
        var jar = Files.copy(checkout.resolve("target/launch/chaos.jar"), folder.resolve("my faults.jar"));
        assertThat(run(
                        Map.of("CHAOS_EXTENSIONS", folder + ":"),
                        "--extension",
                        jar.toString(),
                        "list",
                        "--extension=docs"))
                .contains(
                        "arguments list\n",
                        "nothing.jar:" + folder + ":" + jar + ":"
                                + Path.of("docs").toRealPath() + "\n");
    }

    @Test
    void anExtensionThatJavaWouldSkipIsRefused() throws Exception {
        assertThat(run(Map.of(), "list", "--extension")).contains("needs a value");
        assertThat(run(Map.of(), "list", "--extension", "pom.xml")).contains("pom.xml is not a complete jar");
        assertThat(run(Map.of(), "list", "--extension", "a.jar:b.jar")).contains("contains a colon");
        assertThat(run(Map.of("CHAOS_EXTENSIONS", "missing.jar"), "list"))
                .contains("missing.jar does not exist")
                .doesNotContain("arguments");
    }

    @Test
    void noInstallMayStandAnywhere() throws Exception {
        assertThat(run(Map.of(), "--no-install", "list", "faults")).contains("arguments list|faults\n");
        assertThat(run(Map.of(), "--no-install", "up", "--bare")).contains("arguments up|--bare|--no-install\n");
        assertThat(run(Map.of(), "explore", "--no-install")).contains("arguments explore|--no-install\n");
    }

    @Test
    void doctorInstallsJavaOnlyWhenAskedAndRemovesNothing() throws Exception {
        var calls = folder.resolve("apt-calls");
        program("../blank/apt-get", "echo \"$*\" >>'" + calls + "'");
        program("../blank/id", "echo 0");
        // The launcher would create a directory in /usr.
        program("../blank/mkdir", "true");
        // These start apt-get, so they must keep the PATH, on which only the fake one is.
        program("../blank/env", "exec \"$@\"");
        program("../blank/sh", "exec /bin/sh \"$@\"");
        program("../blank/sleep", "exec /bin/sleep \"$@\"");
        var blank = Map.of("JAVA_HOME", "", "PATH", folder.resolve("blank") + ":" + withoutJava());

        run(blank, "doctor");
        assertThat(calls).doesNotExist();
        run(blank, "doctor", "--install");
        assertThat(calls).content().contains("--no-remove openjdk-25-jdk-headless");
    }

    @Test
    void theWrapperReplacesAnOldMavenUnlessNothingMayBeInstalled() throws Exception {
        var project = made("old maven");
        Files.delete(project.resolve("target/launch/classpath"));
        program("../old maven/mvnw", "echo the wrapper ran; exit 1");
        program("../maven-3.9/mvn", "echo Apache Maven 3.9.16");
        var old = Map.of("PATH", folder.resolve("maven-3.9") + ":" + System.getenv("PATH"));

        assertThat(run(project, old, "list", "--no-install"))
                .contains("Maven 3.10 or newer is not on the PATH, only 3.9.16")
                .doesNotContain("the wrapper ran");
        assertThat(run(project, old, "list")).contains("the wrapper ran");
    }

    @Test
    void theLauncherPrintsHelpForItsOwnCommands() throws Exception {
        for (var command : List.of("test", "package", "kubectl", "version")) {
            assertThat(run(Map.of(), "help", command))
                    .startsWith(
                            "Usage: " + Shell.quote(checkout.resolve("chaos").toString()) + " " + command);
        }
        for (var command : List.of("test", "package", "version")) {
            assertThat(run(Map.of(), command, "--help")).isEqualTo(run(Map.of(), "help", command));
        }
    }

    @Test
    void helpForOtherCommandsIsPassedToTheHarness() throws Exception {
        assertThat(run(Map.of(), "help")).contains("arguments help\n");
        assertThat(run(Map.of(), "help", "run")).contains("arguments help|run\n");
        assertThat(run(Map.of(), "run", "--help")).contains("arguments run|--help\n");
    }

    @Test
    void aColonInTheFoldersNameIsNamed() throws Exception {
        assertThat(run(made("a:b"), Map.of(), "list")).contains("a:b contains a colon");
    }

    @Test
    void aPackageNeedsARuntimeAndNoPlaceToWriteIn() throws Exception {
        run(Map.of(), "list");
        var unpacked = folder.resolve("My Tools/aeterna-chaos-1.2");
        Files.createDirectories(unpacked.resolve("bin"));
        Files.createDirectories(unpacked.resolve("lib"));
        Files.copy(Path.of("chaos"), unpacked.resolve("bin/chaos"), COPY_ATTRIBUTES);
        Files.writeString(unpacked.resolve("version"), "1.2 abc\n");
        Files.writeString(unpacked.resolve("lib/classpath"), "lib/web.jar");
        Files.copy(checkout.resolve("target/launch/chaos.jar"), unpacked.resolve("lib/aeterna-chaos-1.2.jar"));
        program("../runtime/bin/java", "exec '" + jdk().resolve("bin/java") + "' \"$@\"");
        var runtime = Map.of("JAVA_HOME", folder.resolve("runtime").toString());
        var bin = unpacked.resolve("bin");

        assertThat(run(bin, runtime, "list")).contains("lib/web.jar is missing");
        Files.copy(unpacked.resolve("lib/aeterna-chaos-1.2.jar"), unpacked.resolve("lib/web.jar"));
        assertThat(run(bin, runtime, "--version")).isEqualTo("aeterna-chaos 1.2 abc\n");
        assertThat(run(bin, runtime, "version")).isEqualTo("aeterna-chaos 1.2 abc\n");
        assertThat(run(bin, runtime, "version", "now")).contains("unexpected argument 'now'");
        assertThat(run(bin, runtime, "list", "two words"))
                .contains("arguments list|two words", "log " + folder + "/.cache/aeterna-chaos/launch/list.log");
        assertThat(run(bin, runtime, "test")).contains("needs the project's sources");
        assertThat(run(bin, runtime, "bench", "judge")).contains("'bench' needs the project's sources");
        try (var entries = Files.list(unpacked)) {
            assertThat(entries.map(Path::getFileName).map(Path::toString))
                    .containsExactlyInAnyOrder("bin", "lib", "version");
        }

        program("../old/bin/java", "echo 'openjdk version \"1.8.0_402\"' >&2");
        assertThat(run(bin, Map.of("JAVA_HOME", folder.resolve("old").toString()), "list"))
                .contains("the Java runtime in JAVA_HOME is version 8, and 25 or newer is needed");
    }

    /** A folder with the tools that the launcher needs, and no Java. */
    private static Path withoutJava() throws IOException {
        for (var tool : List.of("env", "dirname", "readlink", "locale", "id", "sed", "head", "cat", "bash")) {
            program("../tools/" + tool, "PATH=/usr/bin:/bin exec " + tool + " \"$@\"");
        }
        return folder.resolve("tools");
    }

    private static Path jdk() {
        return Path.of(System.getProperty("java.home"));
    }

    private static String run(Map<String, String> variables, String... arguments) throws Exception {
        return run(checkout, variables, arguments);
    }

    private static String run(Path project, Map<String, String> variables, String... arguments) throws Exception {
        var command = new ArrayList<>(List.of(project.resolve("chaos").toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        var environment = new TreeMap<>(Map.of(
                "PATH",
                folder.resolve("bin") + ":" + jdk().resolve("bin") + ":" + System.getenv("PATH"),
                "HOME",
                folder.toString()));
        environment.putAll(variables);
        builder.environment().clear();
        builder.environment().putAll(environment);
        var process = builder.start();
        process.getOutputStream().close();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }

    @Test
    void messagesNameTheLauncherAsItCanBeStarted() throws Exception {
        var onPath = Map.of("PATH", checkout + ":" + System.getenv("PATH"));
        assertThat(run(onPath, "help", "version")).startsWith("Usage: chaos version");
        var link = Files.createDirectories(folder.resolve("it's here"));
        Files.createSymbolicLink(link.resolve("chaos"), checkout.resolve("chaos"));
        assertThat(run(link, Map.of(), "help", "version"))
                .startsWith("Usage: " + Shell.quote(link.resolve("chaos").toString()) + " version");
    }
}
