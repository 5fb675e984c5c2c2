package aeterna.chaos.aeterna;

import aeterna.chaos.aeterna.client.OpalEndpoint;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.model.Flaw;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.ExpectedFlaws;
import aeterna.chaos.stack.HasSteadyChecks;
import aeterna.chaos.stack.KeepsWrites;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.ReplicatedComponent;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackContext;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The OPAL servers: each serves its own clients, and they tell one another of updates through the database. */
public class Opal extends ReplicatedComponent implements HasSteadyChecks, KeepsWrites {
    /** Its id everywhere. */
    public static final String ID = "opal";

    /** The StatefulSet. */
    public static final String CONTROLLER = "aeterna-opal-server";

    private static final int ANY_SERVER = 30702;
    private static final int FIRST_SERVER = 30703;
    private static final int SECOND_SERVER = 30704;

    static final ComponentSpec SPEC = ComponentSpec.of(ID, Opal::new, "opal")
            .nodePorts(ANY_SERVER, FIRST_SERVER, SECOND_SERVER)
            .needs(Postgres.ID);

    private final OpalEndpoint entrance;
    private final ExpectedFlaws known;

    /** The OPAL servers of a stack. */
    public Opal(StackContext context) {
        this(
                context.cluster(),
                context.namespace(),
                context.profile().get("opal.name"),
                context.known(),
                new OpalEndpoint(
                        ID,
                        context.http(ANY_SERVER),
                        List.of(context.http(FIRST_SERVER), context.http(SECOND_SERVER))));
    }

    /** @param name what its pods are labelled with as {@code app.kubernetes.io/name} */
    Opal(Cluster cluster, String namespace, String name, ExpectedFlaws known, OpalEndpoint entrance) {
        super(
                ID,
                "an OPAL server",
                new Selection(
                        cluster,
                        namespace,
                        Map.of("app.kubernetes.io/name", name, "app.kubernetes.io/instance", "aeterna")),
                entrance);
        this.entrance = entrance;
        this.known = known;
    }

    @Override
    public List<String> controllers() {
        return List.of(CONTROLLER);
    }

    @Override
    public List<SteadyCheck> steady(Profile profile) {
        var servers = profile.number("opal.replicas");
        return IntStream.range(0, servers)
                .mapToObj(from -> reaches(from, (from + 1) % servers))
                .toList();
    }

    /**
     * The way in that only tells whether OPAL serves, without what it is known to lack: updates must reach every client, or
     * one where the servers are known to tell each other nothing.
     */
    public Endpoint toCapacity() {
        return known.has(Flaw.Kind.UNSTEADY, reaches(0, 1).toString()) ? entrance.withoutBackbone() : this;
    }

    /** What one server publishes reaches a client of another one; servers that are deaf to each other are Ready as well. */
    public SteadyCheck reaches(int from, int to) {
        return SteadyCheck.named("opal: what server " + from + " publishes reaches the clients of server " + to, () -> {
            var reply = entrance.across(from, to);
            return new SteadyCheck.Look(
                    reply.error().isEmpty(), reply.error().isEmpty() ? "an update came through" : reply.error());
        });
    }

    @Override
    public void deleteEarlierWrites() {
        entrance.forget();
    }
}
