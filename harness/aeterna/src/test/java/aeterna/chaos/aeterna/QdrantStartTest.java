package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The start script of a Qdrant peer, with programs around it that say what a test tells them to. */
class QdrantStartTest {
    private static final String P2P = ".aeterna-qdrant-headless:6335";

    @TempDir
    private Path pod;

    /** Peers that belong to a cluster answer, those that only have an address refuse, the others have none. */
    @BeforeEach
    void programs() throws IOException {
        var script = Yaml.parseAll("peers.yaml", Files.readString(Path.of("stack/qdrant/peers.yaml")))
                .get(0)
                .get("data")
                .get("initialize.sh");
        Files.writeString(pod.resolve("initialize.sh"), script.text());
        program("entrypoint.sh", "echo \"$@\"");
        Files.createDirectory(pod.resolve("bin"));
        program("bin/sleep", "echo slept >> waited");
        program("bin/wget", """
            for address in "$@"; do :; done
            name=${address#http://}
            peer=${name%%.*}
            if grep -qx "$peer member" peers; then exit 0; fi
            if grep -qx "$peer" peers; then echo "wget: can't connect to remote host: Connection refused" >&2; exit 1; fi
            echo "wget: bad address '$name'" >&2
            exit 1\
            """);
    }

    private void program(String name, String text) throws IOException {
        var file = Files.writeString(pod.resolve(name), "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** What Qdrant is started with. */
    private String start(int ordinal, String... peers) throws IOException {
        Files.write(pod.resolve("peers"), List.of(peers));
        var path = pod.resolve("bin") + ":" + System.getenv("PATH");
        var answer = new SystemPrograms(path)
                .capture(Invocation.of("sh", "initialize.sh")
                        .in(pod)
                        .with("PATH", path)
                        .with("HOSTNAME", "aeterna-qdrant-" + ordinal)
                        .with("PEERS", "3")
                        .atMost(Duration.ofMinutes(3)));
        assertThat(answer.err()).isEmpty();
        return answer.out().strip();
    }

    private long waited() throws IOException {
        var file = pod.resolve("waited");
        return Files.exists(file) ? Files.readAllLines(file).size() : 0;
    }

    @Test
    void theFirstPeerFoundsAtOnceUnlessSomebodyHas() throws IOException {
        assertThat(start(0, "aeterna-qdrant-1", "aeterna-qdrant-2")).isEqualTo("--uri http://aeterna-qdrant-0" + P2P);
        assertThat(start(0, "aeterna-qdrant-2 member"))
                .isEqualTo("--uri http://aeterna-qdrant-0" + P2P + " --bootstrap http://aeterna-qdrant-2" + P2P);
        assertThat(waited()).isZero();
    }

    @Test
    void theOthersJoin() throws IOException {
        assertThat(start(1, "aeterna-qdrant-0 member"))
                .isEqualTo("--uri http://aeterna-qdrant-1" + P2P + " --bootstrap http://aeterna-qdrant-0" + P2P);
        assertThat(waited()).isZero();
    }

    @Test
    void theNextOneFoundsWhereTheFirstHasNoPlace() throws IOException {
        assertThat(start(1, "aeterna-qdrant-2")).isEqualTo("--uri http://aeterna-qdrant-1" + P2P);
        assertThat(waited()).isEqualTo(60);
    }

    @Test
    void nobodyFoundsWhileOneBeforeItHasAnAddress() throws IOException {
        program(
                "bin/sleep",
                "echo slept >> waited; [ $(wc -l < waited) -lt 200 ] || echo 'aeterna-qdrant-1 member' > peers");

        assertThat(start(2, "aeterna-qdrant-1"))
                .isEqualTo("--uri http://aeterna-qdrant-2" + P2P + " --bootstrap http://aeterna-qdrant-1" + P2P);
        assertThat(waited()).isEqualTo(200);
    }

    @Test
    void whoBelongsToAClusterAlreadyFoundsNone() throws IOException {
        Files.createFile(Files.createDirectory(pod.resolve("storage")).resolve("raft_state.json"));

        assertThat(start(1))
                .isEqualTo("--uri http://aeterna-qdrant-1" + P2P + " --bootstrap http://aeterna-qdrant-0" + P2P);
        assertThat(waited()).isZero();
    }
}
