package aeterna.chaos.session.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.ExtensionPath;
import aeterna.chaos.fault.catalog.FaultDescriptor;
import aeterna.chaos.fault.catalog.MarkPods;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatcherClassPathTest {
    @Test
    void itIncludesACustomFaultThatOnlyTheTestRunnersClassLoaderFinds(@TempDir Path directory) throws IOException {
        var own = System.getProperty("java.class.path");
        var classes = Files.createDirectory(directory.resolve("my classes"));
        var source = Files.writeString(
                classes.resolve("Mine.java"), "public class Mine extends " + MarkPods.class.getName() + " {}");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", own, source.toString()))
                .isZero();

        try (var ignored = ExtensionPath.of(classes, FaultDescriptor.class, "Mine")) {
            assertThat(WatcherProcess.classPath()).isEqualTo(own + File.pathSeparator + classes);
        }
    }
}
