package aeterna.chaos.manifest;

import aeterna.chaos.yaml.FileText;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A file of values for Helm. */
record ValuesFile(Path path) {
    private static final Pattern PASTED = Pattern.compile("(?m)^\\s*```|^ *\\t|(^|[-: ])\\u00A0|\\u00A0(#|$)");

    /** Where a no-break space stands for indentation or a separator. YAML reads it as part of a key or a value. */
    private static final Pattern MISREAD = Pattern.compile("^-?\\u00A0|:\\u00A0|\\u00A0(#|$)");

    /** The value of {@code --values}, which Helm reads as a line of CSV. */
    String argument() {
        var text = path.toAbsolutePath().toString();
        return text.contains(",") || text.contains("\"") ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }

    /** Throws a {@link Problem} for a wrong encoding, and for the traces of pasting that Helm would misread or not explain. */
    void check() {
        // A pipe can be read only once.
        if (!Files.isRegularFile(path)) {
            return;
        }
        var text = FileText.of(path);
        if (!PASTED.matcher(text).find()) {
            return;
        }
        Yaml.parseAll(path.toString(), text).stream()
                .flatMap(Yaml::descendants)
                .flatMap(value -> value.isMapping() ? value.keys().stream() : Stream.of(value))
                .filter(value -> value.isText()
                        && value.isPlain()
                        && MISREAD.matcher(value.text()).find())
                .findFirst()
                .ifPresent(value -> {
                    throw value.problem("Helm would misread this line", "If the space is intended, quote the text.");
                });
    }
}
