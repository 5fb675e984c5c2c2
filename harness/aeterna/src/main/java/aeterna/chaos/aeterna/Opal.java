package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.aeterna.client.OpalEndpoint;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.ExpectedIssues;
import aeterna.chaos.stack.HasSteadyChecks;
import aeterna.chaos.stack.KeepsWrites;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.ReplicatedComponent;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackContext;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/** The OPAL servers. Each serves its own clients, and they broadcast updates to each other through PostgreSQL. */
@API(status = STABLE)
public final class Opal extends ReplicatedComponent implements HasSteadyChecks, KeepsWrites {
    /** The component id, as used in {@code @Uses} and in profiles. */
    public static final String ID = "opal";

    /** The name of the StatefulSet. */
    public static final String CONTROLLER = "aeterna-opal-server";

    private static final int ANY_SERVER = 30702;
    private static final int FIRST_SERVER = 30703;
    private static final int SECOND_SERVER = 30704;

    static final ComponentSpec SPEC = ComponentSpec.of(ID, Opal::new, "opal")
            .nodePorts(ANY_SERVER, FIRST_SERVER, SECOND_SERVER)
            .needs(Postgres.ID);

    private final OpalEndpoint endpoint;
    private final ExpectedIssues known;

    /** Created by the stack. */
    @API(status = INTERNAL)
    public Opal(StackContext context) {
        this(
                context,
                new OpalEndpoint(
                        ID,
                        context.http(ANY_SERVER),
                        List.of(context.http(FIRST_SERVER), context.http(SECOND_SERVER))));
    }

    private Opal(StackContext context, OpalEndpoint endpoint) {
        super(ID, "an OPAL server", pods(context), endpoint);
        this.endpoint = endpoint;
        known = context.known();
    }

    private static Selection pods(StackContext context) {
        var name = context.profile().get("opal.name");
        var labels = Map.of("app.kubernetes.io/name", name, "app.kubernetes.io/instance", "aeterna");
        return new Selection(context.cluster(), context.namespace(), labels);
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
     * An endpoint that allows for the profile's known limits. An update must reach every client, or one client if the profile declares
     * that the servers do not broadcast.
     */
    public Endpoint toCapacity() {
        return known.has(Issue.Kind.UNSTEADY, reaches(0, 1).toString()) ? endpoint.withoutBackbone() : this;
    }

    /** Passes when an update published on one server reaches a client of another. Readiness probes do not check this. */
    public SteadyCheck reaches(int from, int to) {
        return SteadyCheck.named("opal: updates from server " + from + " reach the clients of server " + to, () -> {
            var reply = endpoint.across(from, to);
            return new SteadyCheck.Look(
                    reply.error().isEmpty(), reply.error().isEmpty() ? "an update was delivered" : reply.error());
        });
    }

    @Override
    public void deleteEarlierWrites() {
        endpoint.forget();
    }
}
