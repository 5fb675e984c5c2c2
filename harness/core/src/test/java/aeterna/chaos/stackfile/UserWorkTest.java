package aeterna.chaos.stackfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserWorkTest {
    static UserWork read(String text, Path directory) {
        var errors = new ValidationErrors();
        var file = Section.of(Yaml.parse("stack.yaml", text), Set.of("clients", "load", "checks"));
        var work = UserWork.read(file, directory, errors);
        errors.throwIfAny("stack.yaml", "is invalid", "");
        return work;
    }

    private static UserWork read(String text) {
        return read(text, Path.of("examples/container-client"));
    }

    @Test
    void builtInClientsAreLeftToTheirOwnParser() {
        assertThat(read("clients: {web: {http: web}}")).isSameAs(UserWork.NONE);
    }

    @Test
    void aClientHasTheDocumentedDefaults() {
        var work = read("clients: {db: {image: mysql, command: run it}, fast: {image: b, command: [c], rate: 4000}}");

        assertThat(work.clients().get(0).container().command()).containsExactly("sh", "-c", "run it");
        assertThat(work.schedules())
                .extracting(Client::spacing)
                .containsExactly(Duration.ofMillis(100), Duration.ofNanos(250_000));
        assertThat(work.schedules()).extracting(Client::latencyLimit).containsOnly(Duration.ofSeconds(2));
    }

    @Test
    void theExampleOnThePageIsValid(@TempDir Path directory) throws IOException {
        Files.createFile(directory.resolve("shop.js"));
        var work =
                read(Files.readString(Path.of("docs/guides/custom-clients.md")).split("```(yaml)?", -1)[1], directory);

        assertThat(work.images()).containsExactly("grafana/k6", "postgres:17");
        assertThat(work.promises()).extracting(Promise::id).containsExactly("check.balanced", "check.backlog");
    }

    @Test
    void aLimitMayBeAPercentage() {
        var query = read("checks: {c: {promql: up, service: p, atMost: 0.5%, atLeast: -1e3}}")
                .checks()
                .get(0)
                .query()
                .orElseThrow();

        assertThat(query.atMost()).isEqualTo(0.005);
        assertThat(query.atLeast()).isEqualTo(-1000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        clients: {c: {image: a}}                                               | 'command'
        clients: {c: {command: a}}                                             | 'image'
        clients: {c: {image: a b, command: a}}                                 | invalid image
        clients: {c: {image: a, command: []}}                                  | empty
        clients: {c: {image: a, command: a, http: web}}                        | 'http'
        clients: {c: {image: a, command: a, every: 1s}}                        | 'every'
        clients: {c: {image: a, command: a, rate: 5001}}                       | 5001
        clients: {c: {image: a, command: a, rate: 5000}, d: {image: a, command: a}} | 5010
        clients: {c: {image: a, command: a, deadline: 31s}}                    | 31s
        clients: {c: {image: a, command: a, latencyLimit: 3s}}                 | 3s
        clients: {C: {image: a, command: a}}                                   | invalid name
        load: {image: a, command: a}                                           | no name
        load: [a]                                                              | mapping
        load: {l: {image: a, command: a, files: missing.js}}                   | missing.js
        load: {l: {image: a, command: a, files: [client.sh, ./client.sh]}}     | two files
        load: {l: {image: a, command: a, service: 'http://web/'}}              | http://web/
        load: {l: {image: a, command: a, env: {CHAOS_HOST: a}}}                | CHAOS_HOST
        load: {l: {image: a, command: a, env: {A: }}}                          | no single value
        load: {l: {image: a, command: a, env: {A: {secret: s}}}}               | 'key'
        checks: {c: {service: p}}                                              | either 'promql' or 'image'
        checks: {c: {image: a, command: a, atMost: 1}}                         | 'atMost'
        checks: {c: {promql: up, service: p, atMost: 1, timeout: 1s}}          | 'timeout'
        checks: {c: {promql: up, atMost: 1}}                                   | either 'service' or 'url'
        checks: {c: {promql: up, service: p}}                                  | no limit
        checks: {c: {promql: up, service: p, atMost: NaN}}                     | NaN
        checks: {c: {promql: up, service: p, atLeast: 2, atMost: 1}}           | above
        checks: {c: {promql: up, url: prometheus, atMost: 1}}                  | address
        checks: {c: {promql: up, service: p, atMost: 1, every: 10ms}}          | 10ms
        """)
    void oneMistakeIsOneErrorWithItsLine(String text, String error) {
        assertThatThrownBy(() -> read("\n" + text))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("stack.yaml:2")
                .hasMessageContaining(error);
    }

    @Test
    void anExistingClusterRunsOnlyQueriesWithAUrl() {
        read("checks: {c: {promql: up, url: 'http://prometheus.example', atLeast: 1}}")
                .requireExistingClusterSupport();

        for (var text : Set.of(
                "clients: {c: {image: a, command: a}}",
                "load: {l: {image: a, command: a}}",
                "checks: {c: {image: a, command: a}}",
                "checks: {c: {promql: up, service: p, atLeast: 1}}")) {
            assertThatThrownBy(() -> read(text).requireExistingClusterSupport())
                    .hasMessageStartingWith("stack.yaml:1")
                    .hasMessageContaining("existing cluster");
        }
    }
}
