package aeterna.chaos.draft;

import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.FileText;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** The limits for all input of {@code init} together. They fit a heap of 512 MB. */
public final class DraftInputLimit {
    private static final int MOST_BYTES = 8 << 20;
    private static final int MOST_FIELDS = 120_000;
    private static final int MOST_OBJECTS = 5000;
    private static final String REMEDY = "Specify only the manifests of one application.";

    private long bytes;
    private long fields;

    /** Hashes, because one directory may be rendered several times. */
    private final Set<Integer> outputs = new HashSet<>();

    /** Counts files and directories before any of them is parsed. */
    void addFiles(Stream<Path> sources) {
        var files = sources.flatMap(path -> ManifestFiles.in(path).files().stream())
                .filter(Files::isRegularFile)
                .toList();
        addBytes(files.stream().mapToLong(file -> file.toFile().length()).sum());
        files.forEach(file -> addFields(FileText.of(file)));
    }

    /** Counts a text before it is parsed, and returns it. */
    public String add(String text) {
        addBytes(text.length());
        addFields(text);
        return text;
    }

    /** Programs whose rendered manifests count. */
    Programs counting(Programs programs) {
        return new Programs() {
            @Override
            public int run(Invocation invocation, Consumer<String> lines) {
                return programs.run(invocation, lines);
            }

            @Override
            public Output capture(Invocation invocation) {
                var output = programs.capture(invocation);
                if (outputs.add(output.out().hashCode())) {
                    add(output.out());
                }
                return output;
            }

            @Override
            public Optional<Path> find(String program) {
                return programs.find(program);
            }
        };
    }

    /** A parsed field takes far more memory than its text. Colons count the fields of YAML and JSON without a parser. */
    private void addFields(String text) {
        fields += StringUtils.countMatches(text, ':');
        if (fields > MOST_FIELDS) {
            throw new Problem(
                    "the manifests have more than " + MOST_FIELDS + " fields in total, which is the limit of init",
                    REMEDY);
        }
    }

    private void addBytes(long more) {
        bytes += more;
        if (bytes > MOST_BYTES) {
            throw new Problem(
                    "the manifests are larger than " + (MOST_BYTES >> 20) + " MiB in total, which is the limit of init",
                    REMEDY);
        }
    }

    public static void checkObjects(List<Yaml> objects) {
        if (objects.size() > MOST_OBJECTS) {
            throw new Problem(
                    "the manifests have " + objects.size() + " objects, and the limit of init is " + MOST_OBJECTS,
                    REMEDY);
        }
    }
}
