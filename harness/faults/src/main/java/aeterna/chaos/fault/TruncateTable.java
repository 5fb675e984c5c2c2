package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PodsGoneWitness;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Target;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Truncates a PostgreSQL table, as an operator error would. Replication empties it on every standby too, so only a backup still has the
 * rows.
 */
@API(status = STABLE)
public final class TruncateTable extends TargetedFault implements OneShotFault {
    private final String database;
    private final String table;

    private TruncateTable(Target target, String database, String table) {
        super(target);
        this.database = database;
        this.table = table;
    }

    /**
     * Truncates a table on the primary.
     *
     * @param table an unquoted name of lowercase letters, digits and underscores
     * @throws IllegalArgumentException if the name has other characters
     */
    public static TruncateTable of(Target primary, String database, String table) {
        if (!table.matches("[a-z_][a-z0-9_]*")) {
            throw new IllegalArgumentException(
                    "invalid table name '" + table + "': use lowercase letters, digits and underscores");
        }
        return new TruncateTable(primary, database, table);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var all = testbed.cluster().pods();
        var victims = PodsGoneWitness.victims(target.resolve(random).pods(), all, target);
        var instances = all.stream()
                .filter(pod -> pod.ready()
                        && victims.stream().anyMatch(victim -> victim.owner().equals(pod.owner())))
                .toList();
        var before = new TreeMap<String, String>();
        instances.forEach(pod -> before.put(pod.id(), file(testbed, pod)));
        return new PreparedAct(
                TargetResolver.onPods(victims, List.of()),
                () -> sight(testbed, instances, before),
                () -> victims.forEach(victim -> ask(testbed, victim, "truncate " + table)));
    }

    /** TRUNCATE changes the table's file node on every instance that replicates it. */
    private Observation sight(Testbed testbed, List<PodStatus> instances, Map<String, String> before) {
        var emptied = instances.stream()
                .filter(pod -> !file(testbed, pod).equals(before.get(pod.id())))
                .map(PodStatus::id)
                .toList();
        return BlastRadiusCheck.compare(
                TargetResolver.ids(instances), emptied, table + " was truncated on: " + BlastRadiusCheck.some(emptied));
    }

    private String file(Testbed testbed, PodStatus pod) {
        return ask(testbed, pod, "select pg_relation_filenode('" + table + "')");
    }

    private String ask(Testbed testbed, PodStatus pod, String sql) {
        return testbed.cluster()
                .exec(pod.namespace(), pod.name(), "psql", "-U", "postgres", "-d", database, "-XAtc", sql)
                .strip();
    }

    @Override
    public String toString() {
        return "truncate the table " + table + " on " + target;
    }
}
