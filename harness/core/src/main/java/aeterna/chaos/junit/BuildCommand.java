package aeterna.chaos.junit;

import aeterna.chaos.format.RunOptions;
import aeterna.chaos.format.Shell;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The command with which a project's build tool runs one of its scenarios. */
final class BuildCommand {
    /** Gradle gives each test task a directory with its name. */
    private static final Pattern GRADLE_TASK = Pattern.compile("([^/]+)/work$");

    private BuildCommand() {}

    static String of(String testClass, String method, Properties properties) {
        return selecting(testClass, method, properties)
                + RunOptions.of(properties).repeated().stream()
                        .map(given -> " -D" + given.property() + "=" + Shell.quote(given.value()))
                        .collect(Collectors.joining());
    }

    private static String selecting(String testClass, String method, Properties properties) {
        if (properties.containsKey("org.gradle.test.worker")) {
            var task = GRADLE_TASK.matcher(properties.getProperty("org.gradle.internal.worker.tmpdir", ""));
            return "gradle " + (task.find() ? task.group(1) : "test") + " --rerun --tests "
                    + Shell.quote(testClass + "." + method);
        }
        // These are the names that Surefire runs by default.
        return (testClass.matches("Test.*|.*Test(s|Case)?") ? "mvn test -Dtest=" : "mvn verify -Dit.test=")
                + Shell.quote(testClass + "#" + method);
    }
}
