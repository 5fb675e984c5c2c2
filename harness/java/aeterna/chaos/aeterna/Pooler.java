package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.SqlEndpoint;
import aeterna.chaos.observe.ZoneClients.AskedService;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.ReachedFromZones;
import aeterna.chaos.stack.ReplicatedComponent;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackContext;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/** PgBouncer in front of the PostgreSQL primary. */
@API(status = STABLE)
public class Pooler extends ReplicatedComponent implements ReachedFromZones {
    /** The component id, as used in {@code @Uses} and in profiles. */
    public static final String ID = "pooler";

    private static final int PORT = 30432;

    static final ComponentSpec SPEC =
            ComponentSpec.of(ID, Pooler::new).nodePorts(PORT).needs(Postgres.ID);

    /** The poolers, by their labels. */
    private static final String NAME = "aeterna-postgres-pooler-rw";

    private final boolean there;

    /** Created by the stack. */
    @API(status = INTERNAL)
    public Pooler(StackContext context) {
        this(context, context.profile().number("pooler.replicas") > 0);
    }

    /** @param there false where the profile has none: then applications go to the primary themselves */
    private Pooler(StackContext context, boolean there) {
        super(
                ID,
                "a pooler replica",
                new Selection(context.cluster(), context.namespace(), Map.of("cnpg.io/poolerName", NAME)),
                new SqlEndpoint(ID, context.address(there ? PORT : Postgres.PRIMARY_PORT), Postgres.APPLICATION));
        this.there = there;
    }

    @Override
    public List<String> controllers() {
        return there ? List.of(NAME) : List.of();
    }

    /**
     * Whether it speaks GSSAPI, which PostgreSQL's protocol lets one ask before anything else: N is no. Asked for TLS it would begin a
     * handshake, and log an error each time.
     */
    @Override
    @API(status = INTERNAL)
    public List<AskedService> askedFromZones() {
        return List.of(new AskedService("pooler answer", NAME, 5432, "\0\0\0\b\u0004\u00d2\u00160", "N"));
    }
}
