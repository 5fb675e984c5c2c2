package aeterna.chaos.observe.postgres;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Words;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A database of a PostgreSQL primary. Its queries run in the server's own container, so they need no Service and no Secret.
 *
 * @param directory that of the server's Unix socket
 */
record Database(Cluster cluster, PodStatus pod, String directory, String port, String name) {
    /** Prints the pod's sockets if it runs a server. A pooler has such a socket too. */
    static final String SOCKETS = "grep -qsxE 'postgres|postmaster' /proc/[0-9]*/comm && cat /proc/net/unix";

    private static final Pattern SOCKET = Pattern.compile("(?m) (/\\S*)/\\.s\\.PGSQL\\.(\\d+)$");
    private static final String NAMES = "select coalesce(json_agg(datname order by datname), '[]') from pg_database"
            + " where datallowconn and not datistemplate and not pg_is_in_recovery()";

    /** A query had no result. */
    static final class Unanswered extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unanswered(String why, Throwable cause) {
            super(why, cause);
        }
    }

    /**
     * The databases in those namespaces; none in an existing cluster.
     *
     * @param refused receives each server that does not answer, with the reason
     */
    static List<Database> in(Testbed testbed, List<String> namespaces, BiConsumer<PodStatus, String> refused) {
        if (!testbed.disposable()) {
            return List.of();
        }
        var cluster = testbed.cluster();
        return namespaces.stream()
                .flatMap(namespace -> cluster.pods(namespace, Map.of()).stream())
                .filter(pod -> pod.phase().equals("Running"))
                .flatMap(pod -> server(cluster, pod))
                .flatMap(server -> {
                    try {
                        return server.query(NAMES)
                                .valueStream()
                                .map(name -> new Database(
                                        cluster, server.pod, server.directory, server.port, name.asString()));
                    } catch (Unanswered failed) {
                        refused.accept(server.pod, failed.getMessage());
                        return Stream.empty();
                    }
                })
                .toList();
    }

    private static Stream<Database> server(Cluster cluster, PodStatus pod) {
        try {
            return SOCKET.matcher(cluster.exec(pod.namespace(), pod.name(), "sh", "-c", SOCKETS))
                    .results()
                    .limit(1)
                    .map(socket -> new Database(cluster, pod, socket.group(1), socket.group(2), "postgres"));
        } catch (RuntimeException noServer) {
            return Stream.empty();
        }
    }

    /** Runs SQL whose only result is one JSON value. */
    JsonNode query(String sql) {
        String said;
        try {
            said = cluster.exec(
                    pod.namespace(), currentPod(), "sh", "-c", script("psql.sh"), "sh", directory, port, name, sql);
        } catch (RuntimeException failed) {
            // Its message repeats the whole command.
            throw new Unanswered("psql could not be run in the pod", failed);
        }
        try {
            return JsonMapper.shared().readValue(said, JsonNode.class);
        } catch (JacksonException error) {
            throw new Unanswered(Words.shortened(said.lines().findFirst().orElse("psql printed nothing"), 200), error);
        }
    }

    /** The upgrade may have replaced the pod of a Deployment. */
    private String currentPod() {
        return cluster.recentPods(pod.namespace(), Map.of()).stream()
                .filter(other -> other.workload().equals(pod.workload()) && !other.terminating())
                .map(PodStatus::name)
                .max(Comparator.comparing(pod.name()::equals))
                .orElse(pod.name());
    }

    static String script(String file) {
        try {
            return IOUtils.toString(Database.class.getResource(file), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
