package aeterna.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts that run on the user's machine know no more than macOS has: bash 3.2, and the tools of BSD. */
class ScriptsTest {
    /** What is missing there, and how it looks in a script. */
    private static final Map<String, String> MISSING = Map.ofEntries(
            Map.entry("\\b(declare|local|typeset|readonly) -[a-z]*[Agn]", "local -A seen"),
            Map.entry("\\$\\{\\w+(\\[[^]]*])?(,|\\^|@[A-Za-z]})", "${name,,}"),
            Map.entry("\\b(mapfile|readarray|coproc)\\b", "mapfile -t lines"),
            Map.entry("\\bwait -n\\b", "wait -n"),
            Map.entry("\\bread [^|;&]*-t ?[0-9]*\\.", "read -r -t 0.2 line"),
            Map.entry("\\|&|&>>|;;?&", "command |& tee log"),
            Map.entry("\\[\\[? -v ", "[[ -v name ]]"),
            Map.entry("%\\([^)]*\\)T|\\bBASHPID\\b|\\bEPOCH(SECONDS|REALTIME)\\b", "printf '%(%s)T'"),
            Map.entry("\\$\\{\\w+\\[-", "${list[-1]}"),
            Map.entry("exec \\{\\w+}", "exec {lock}>file"),
            Map.entry("\\bglobstar\\b", "shopt -s globstar"),
            Map.entry("\\bsed (-\\w+ )*(-i|-r|--)", "sed -i s/a/b/ file"),
            Map.entry("(?<!\\$)'[^']*\\\\x[0-9a-f]{2}", "sed 's/\\x1b//'"),
            Map.entry("\\bgrep (-\\w+ )*-\\w*[Pz]", "grep -qz word"),
            Map.entry("\\breadlink -|\\brealpath\\b", "readlink -f link"),
            Map.entry("\\bdate [^|;)]*(-d|--|-I|%N)", "date -d yesterday"),
            Map.entry("\\bstat -", "stat -c %s file"),
            Map.entry("\\bmktemp (--|-p|-t)", "mktemp --suffix=.txt"),
            Map.entry("\\bsort -\\w*V", "sort -V"),
            Map.entry("\\bfind .*-(printf|quit)\\b", "find . -print -quit"),
            Map.entry("\\bxargs (-\\w+ )*-\\w*[rd]\\b", "xargs -0 -r rm"),
            Map.entry("(?<![\\w./-])(timeout|nproc|tac|sha256sum|md5sum) ", "timeout 5 command"));

    private static final Pattern BEGINS_EMPTY = Pattern.compile("\\b(\\w+)=\\(\\)");

    static Stream<Map.Entry<String, String>> missing() {
        return MISSING.entrySet().stream();
    }

    @ParameterizedTest
    @MethodSource("missing")
    void whatIsMissingIsRecognized(Map.Entry<String, String> construct) {
        assertThat(Pattern.compile(construct.getKey())
                        .matcher(construct.getValue())
                        .find())
                .as(construct.getValue())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "chaos",
                ".ci/run",
                ".ci/full",
                ".ci/stage",
                ".ci/common",
                "src/test/environments.sh",
                "src/test/go.sh",
                "src/test/package.sh",
                "src/test/project.sh"
            })
    void macOsRunsIt(String script) throws IOException {
        var lines = lines(script);
        assertThat(lines).hasSizeGreaterThan(10);
        for (var construct : MISSING.keySet()) {
            var pattern = Pattern.compile(construct);
            assertThat(lines)
                    .as(construct)
                    .noneMatch(line -> pattern.matcher(line).find());
        }
    }

    /** Under {@code set -u}, bash 3.2 takes an array without elements for one that was never set. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "chaos",
                ".ci/run",
                ".ci/full",
                ".ci/stage",
                ".ci/common",
                "src/test/environments.sh",
                "src/test/go.sh",
                "src/test/package.sh",
                "src/test/project.sh"
            })
    void anEmptyArrayIsNoMistake(String script) throws IOException {
        var lines = lines(script);
        var mayBeEmpty = lines.stream()
                .flatMap(line -> BEGINS_EMPTY.matcher(line).results())
                .map(found -> found.group(1))
                .distinct()
                .toList();
        for (var array : mayBeEmpty) {
            assertThat(lines)
                    .as("write ${%s[@]+\"${%s[@]}\"}", array, array)
                    .noneMatch(line -> line.replace("${" + array + "[@]+\"${" + array + "[@]}\"}", "")
                            .contains("\"${" + array + "[@]}\""));
        }
    }

    /** A clone on Windows would give scripts line ends that no shell of Linux reads. */
    @Test
    void clonesKeepTheLineEndsOfLinux() throws IOException {
        assertThat(Path.of(".gitattributes")).content().contains("* text=auto eol=lf");
        assertThat(Path.of("chaos")).content().doesNotContain("\r");
    }

    private static List<String> lines(String script) throws IOException {
        return Files.readAllLines(Path.of(script)).stream()
                .filter(line -> !line.strip().startsWith("#"))
                .toList();
    }
}
