package aeterna.chaos.audit.input;

import aeterna.chaos.yaml.FileText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** The templates of a chart and of its subcharts, to tell which of them read the cluster. */
final class ChartTemplates {
    private static final String ARCHIVE = "chart.tgz";
    private static final String DIRECTORY = "templates/";
    private static final Pattern COMMENT = Pattern.compile("(?s)\\{\\{-?\\s*/\\*.*?\\*/\\s*-?}}");
    private static final Pattern DEFINE = Pattern.compile("(?=\\{\\{-?\\s*define\\s)");
    private static final Pattern DEFINED_NAME = Pattern.compile("\\{\\{-?\\s*define\\s+\"([^\"]+)\"");
    private static final Pattern INCLUDE = Pattern.compile("\\b(?:include|template)\\s+\"([^\"]+)\"");
    private static final Pattern LOOKUP =
            Pattern.compile("[{(=|-]\\s*(?:(?:if|with|range|not|and|or)\\s+)*lookup\\s+[\"($.]");

    /** The texts by their path as Helm names it, or by the name that they define. */
    private final Map<String, String> texts = new HashMap<>();

    /** @param chart a directory or an archive */
    ChartTemplates(Path chart) throws IOException {
        try (var paths = Files.walk(chart, FileVisitOption.FOLLOW_LINKS)) {
            for (var file : paths.filter(Files::isRegularFile).toList()) {
                try (var content = Files.newInputStream(file)) {
                    var name = chart.equals(file)
                            ? ARCHIVE
                            : chart.relativize(file).toString();
                    add(name, content);
                }
            }
        }
    }

    private void add(String name, InputStream content) throws IOException {
        if (name.matches("(chart|(.*/)?charts/[^/]+)\\.tgz")) {
            var bytes = new ByteArrayInputStream(FileText.limited(name, content));
            try (var archive = new TarArchiveInputStream(new GZIPInputStream(bytes))) {
                for (var entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                    // The archive's top directory has the name of its chart.
                    add(
                            name.equals(ARCHIVE)
                                    ? entry.getName().replaceFirst("^[^/]*/", "")
                                    : name.replaceFirst("[^/]*$", "") + entry.getName(),
                            archive);
                }
            }
        } else if (name.contains(DIRECTORY)) {
            var text = new String(FileText.limited(name, content), StandardCharsets.UTF_8);
            var code = COMMENT.matcher(text).replaceAll("");
            texts.put(name, code);
            DEFINE.splitAsStream(code).forEach(part -> {
                var defined = DEFINED_NAME.matcher(part);
                if (defined.lookingAt()) {
                    texts.merge(defined.group(1), part, String::concat);
                }
            });
        }
    }

    /** Whether the template with that path calls {@code lookup}, itself or through the templates that it includes. */
    boolean readsCluster(String path) {
        var seen = new HashSet<String>();
        var pending = new ArrayDeque<String>();
        // A subchart with an alias has another path, so any subchart's template of that name may be the one.
        var tail = "/" + path.substring(Math.max(0, path.lastIndexOf(DIRECTORY)));
        pending.addAll(
                texts.containsKey(path)
                        ? List.of(path)
                        : texts.keySet().stream()
                                .filter(name -> name.endsWith(tail))
                                .toList());
        while (!pending.isEmpty()) {
            var text = texts.getOrDefault(pending.remove(), "");
            if (LOOKUP.matcher(text).find()) {
                return true;
            }
            INCLUDE.matcher(text)
                    .results()
                    .map(found -> found.group(1))
                    .filter(seen::add)
                    .forEach(pending::add);
        }
        return false;
    }
}
