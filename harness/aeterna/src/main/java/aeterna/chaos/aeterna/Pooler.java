package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.SqlEndpoint;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.ReplicatedComponent;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackContext;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/** PgBouncer in front of the PostgreSQL primary. */
@API(status = STABLE)
public final class Pooler extends ReplicatedComponent {
    /** The component id, as used in {@code @Uses} and in profiles. */
    public static final String ID = "pooler";

    private static final int PORT = 30432;

    static final ComponentSpec SPEC =
            ComponentSpec.of(ID, Pooler::new).nodePorts(PORT).needs(Postgres.ID);

    /** The name label of the pooler pods. */
    private static final String NAME = "aeterna-postgres-pooler-rw";

    private final boolean deployed;

    /** Created by the stack. */
    @API(status = INTERNAL)
    public Pooler(StackContext context) {
        this(context, context.profile().number("pooler.replicas") > 0);
    }

    /** @param deployed false if the profile has no pooler, so that applications connect to the primary */
    private Pooler(StackContext context, boolean deployed) {
        super(
                ID,
                "a pooler replica",
                new Selection(context.cluster(), context.namespace(), Map.of("cnpg.io/poolerName", NAME)),
                new SqlEndpoint(ID, context.address(deployed ? PORT : Postgres.PRIMARY_PORT), Postgres.APPLICATION));
        this.deployed = deployed;
    }

    @Override
    public List<String> controllers() {
        return deployed ? List.of(NAME) : List.of();
    }
}
