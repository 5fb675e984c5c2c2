package aeterna.chaos.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.ExtensionPath;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Compiles and tests the sources of an example Maven project. */
public final class ExampleProject {
    static final Path HOME = Path.of("examples/maven-project");

    private ExampleProject() {}

    /** Compiles the Java files below a directory. The use of a deprecated name is an error. */
    public static void compile(Path sources, Path classes) throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        var errors = new StringWriter();
        var options = List.of(
                "-d",
                classes.toString(),
                "-cp",
                System.getProperty("java.class.path"),
                "-proc:none",
                "-Xlint:deprecation,-options",
                "-Werror");
        try (var files = compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);
                var paths = Files.walk(sources)) {
            var units = files.getJavaFileObjectsFromPaths(
                    paths.filter(path -> path.toString().endsWith(".java")).toList());
            assertThat(compiler.getTask(errors, files, null, options, null, units)
                            .call())
                    .as(errors::toString)
                    .isTrue();
        }
    }

    /** Runs the compiled unit tests, with the extensions loaded as a user's are. */
    public static void assertTestsPass(Path classes) throws IOException {
        var results = new SummaryGeneratingListener();
        try (var ignored = new ExtensionPath(classes)) {
            var tests = LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(classes)))
                    .filters(ClassNameFilter.includeClassNamePatterns(".*Test"));
            var isolated = LauncherConfig.builder()
                    .enableLauncherSessionListenerAutoRegistration(false)
                    .enableTestExecutionListenerAutoRegistration(false);
            LauncherFactory.create(isolated.build()).execute(tests.build(), results);
        }

        assertThat(results.getSummary().getFailures())
                .map(failure -> failure.getException().toString())
                .isEmpty();
        assertThat(results.getSummary().getTestsSucceededCount()).isPositive();
    }
}
