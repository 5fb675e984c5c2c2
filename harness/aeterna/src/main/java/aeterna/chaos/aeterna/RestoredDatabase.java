package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.RestoredCopy;
import aeterna.chaos.client.SqlEndpoint;
import aeterna.chaos.cluster.Cluster;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/** A database that was restored from the archive into a separate pod. Closing it deletes the pod. */
@API(status = STABLE)
public final class RestoredDatabase implements RestoredCopy {
    private final Cluster cluster;
    private final String namespace;
    private final String pod;
    private final Runnable removal;

    RestoredDatabase(Cluster cluster, String namespace, String pod, Runnable removal) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.pod = pod;
        this.removal = removal;
    }

    /**
     * Runs a statement as the superuser. The result has one line for each row, with fields separated by {@code |}.
     *
     * @throws aeterna.chaos.model.Problem if the statement fails or times out
     */
    public String ask(String sql) {
        return cluster.exec(namespace, pod, "psql", "-U", "postgres", "-d", Postgres.DATABASE, "-XAtc", sql);
    }

    /** The keys with this prefix that an {@link SqlEndpoint} wrote, each with its number of copies. */
    @Override
    public Map<String, Integer> kept(String prefix) {
        var keys = new TreeMap<String, Integer>();
        ask("select count(*), key from " + SqlEndpoint.TABLE + " where starts_with(key, '" + prefix.replace("'", "''")
                        + "') group by key")
                .lines()
                .filter(line -> !line.isBlank())
                .forEach(line -> {
                    var bar = line.indexOf('|');
                    keys.put(line.substring(bar + 1), Integer.parseInt(line.substring(0, bar)));
                });
        return keys;
    }

    @Override
    public void close() {
        removal.run();
    }

    @Override
    public String toString() {
        return pod;
    }
}
