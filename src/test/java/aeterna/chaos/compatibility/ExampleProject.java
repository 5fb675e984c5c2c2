package aeterna.chaos.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.tools.ToolProvider;

/** Compiles the scenarios of the example Maven project. */
final class ExampleProject {
    static final Path HOME = Path.of("examples/maven-project");

    private ExampleProject() {}

    /** Compiles the Java files below a directory. The use of a deprecated name is an error. */
    static void compile(Path sources, Path classes) throws IOException {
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
}
