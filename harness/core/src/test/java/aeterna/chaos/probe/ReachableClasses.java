package aeterna.chaos.probe;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/** Follows the references between the classes of one jar, with jdeps. */
final class ReachableClasses {
    private static final Pattern REFERENCE = Pattern.compile("(?m)^ +(\\S+) +-> (\\S+)");

    private ReachableClasses() {}

    /** Includes the referenced classes outside the jar, but not their own references. */
    static Set<String> in(Path jar, List<String> entryPoints) {
        var output = new StringWriter();
        var writer = new PrintWriter(output);
        var exitCode = ToolProvider.findFirst("jdeps").orElseThrow().run(writer, writer, "-v", jar.toString());
        assertThat(exitCode).as(output::toString).isZero();
        var references = REFERENCE
                .matcher(output.toString())
                .results()
                .collect(groupingBy(match -> match.group(1), mapping(match -> match.group(2), toList())));
        var reached = new TreeSet<String>();
        var pending = new ArrayDeque<>(entryPoints);
        while (!pending.isEmpty()) {
            var name = pending.pop();
            if (reached.add(name)) {
                pending.addAll(references.getOrDefault(name, List.of()));
            }
        }
        return reached;
    }
}
