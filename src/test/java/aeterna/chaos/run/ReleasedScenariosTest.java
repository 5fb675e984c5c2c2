package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.gate.Baseline;
import aeterna.chaos.junit.EachOf;
import aeterna.chaos.model.History;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs of the first release, unchanged: its catalogue, and two that name the types behind it. They compile against
 * today's harness, and pass what today's catalogue passes.
 */
class ReleasedScenariosTest extends ScenarioContract {
    private static final Path SOURCES = Path.of("src/test/released");

    @TempDir
    private static Path compiled;

    private static ReleasedFirst classes;
    private static Baseline baseline;

    @BeforeAll
    static void compile() throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        var said = new StringWriter();
        try (var files = compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
            var options = List.of(
                    "-d",
                    compiled.toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    "-parameters",
                    "-proc:none",
                    "-nowarn");
            var programs = new ArrayList<>(below(SOURCES.resolve("scenarios"), ".java"));
            programs.addAll(below(SOURCES.resolve("program"), ".java"));
            var sources = files.getJavaFileObjectsFromPaths(programs);
            assertThat(compiler.getTask(said, files, null, options, null, sources)
                            .call())
                    .as(() -> "released programs compile:\n" + said)
                    .isTrue();
        }
        classes = new ReleasedFirst(compiled);
        baseline = Baseline.read(SOURCES.resolve("reports/baseline.json")).orElseThrow();
    }

    @AfterAll
    static void close() throws IOException {
        classes.close();
    }

    static Stream<Method> experiments() {
        return experimentsOf(classes.all());
    }

    @Test
    void allOfThemAreThere() {
        assertThat(experiments()).hasSize(53);
        assertThat(experiments().map(Method::getDeclaringClass))
                .allMatch(type -> type.getClassLoader().equals(classes));
    }

    /** A baseline knows promises by their words: those of the first release are still compared. */
    @Override
    void alsoRequire(Method experiment, History history) {
        var name = experiment.getDeclaringClass().getSimpleName() + "." + experiment.getName();
        var cases = experiment.getAnnotation(EachOf.class);
        var measured = baseline.scenarios().get(cases == null ? name : name + "[" + cases.value()[0] + "]");
        if (measured != null) {
            assertThat(history.began().promises())
                    .containsAll(measured.measuredMs().keySet());
        }
    }

    private static List<Path> below(Path folder, String ending) {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Today's catalogue has classes of the same names: those in the folder go before them. */
    private static final class ReleasedFirst extends URLClassLoader {
        private final Path folder;

        ReleasedFirst(Path folder) throws IOException {
            super(new URL[] {folder.toUri().toURL()}, ReleasedFirst.class.getClassLoader());
            this.folder = folder;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                if (!Files.exists(folder.resolve(name.replace('.', '/') + ".class"))) {
                    return super.loadClass(name, resolve);
                }
                var loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }

        List<Class<?>> all() {
            var all = new ArrayList<Class<?>>();
            for (var file : below(folder, "Scenario.class")) {
                var name = folder.relativize(file).toString().replace(".class", "");
                try {
                    all.add(loadClass(name.replace('/', '.')));
                } catch (ClassNotFoundException gone) {
                    throw new IllegalStateException(gone);
                }
            }
            return all;
        }
    }
}
