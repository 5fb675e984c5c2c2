package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whether a controller can run with a standby.
 *
 * @param name the name of its workload
 * @param inFiles whether one of its configuration files contains a pattern
 */
public record ControllerSettings(String name, List<Yaml> containers, Predicate<Pattern> inFiles) {
    private static final Pattern OPERATOR = Pattern.compile("(^|-)(operator|controller-manager)$");
    private static final Pattern FLAG = Pattern.compile("(?i)leader[-_]?elect");
    private static final Pattern OFF = Pattern.compile(
            "(?im)(?<!disable[-_])leader[-_]?elect(ion)?([-_]enabled?)?[=\\s](false|no|off|0)\\b|disable[-_]leader[-_]?election(=true)?$");
    private static final Pattern IN_FILE =
            Pattern.compile("(?i)leader[-_]?elect(ion)?\\W{1,12}(enabled?\\W{1,4})?(true|yes|on)\\b");

    /** Whether the arguments, variables or files of the pods turn leader election on. */
    public boolean electsLeader() {
        return containers.stream()
                        .map(Containers::settings)
                        .anyMatch(settings -> FLAG.matcher(settings).find()
                                && !OFF.matcher(settings).find())
                || inFiles.test(IN_FILE);
    }

    /** Whether the pods are an operator without leader election, so that two replicas could both change the same resources. */
    public boolean mustRunAlone() {
        return Stream.concat(Stream.of(name), containers.stream().map(Containers::imageName))
                        .anyMatch(OPERATOR.asPredicate())
                && !electsLeader();
    }
}
