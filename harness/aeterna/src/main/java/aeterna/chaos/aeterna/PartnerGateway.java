package aeterna.chaos.aeterna;

import aeterna.chaos.aeterna.client.HttpEndpoint;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.ReplicatedComponent;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackContext;
import java.util.List;
import java.util.Map;

/**
 * A second gateway to the API, for partners: the example of how a component is added. All of it is in these files:
 *
 * <ol>
 *   <li>{@code stack/partner-gateway/partner-gateway.yaml}: its manifests, in the directory that has its id
 *   <li>this class: its images, ports and needs, its controllers, its pods' labels and its endpoint; what else a component can do, it
 *       says by implementing an ability, such as {@link aeterna.chaos.stack.HasSteadyChecks}
 *   <li>{@link AeternaStack#DEFINITION}: one line, after the components that it needs
 *   <li>{@code harness/aeterna/src/test/java/aeterna/chaos/aeterna/PartnerGatewayTest.java}: its test
 *   <li>{@code stack/profiles/partners.yaml}: the profile that asks for it; a component that every profile has needs none
 * </ol>
 *
 * A component with an image of its own also has a directory {@code images/<name>/}.
 */
public final class PartnerGateway extends ReplicatedComponent {
    public static final String ID = "partner-gateway";

    private static final int NODE_PORT = 30081;

    static final ComponentSpec SPEC = ComponentSpec.of(ID, PartnerGateway::new, "api")
            .nodePorts(NODE_PORT)
            .needs(Api.ID)
            .keepingImages()
            .deployedOnRequest();

    private static final String NAME = "aeterna-partner-gateway";

    public PartnerGateway(StackContext context) {
        super(
                ID,
                "a partner gateway pod",
                new Selection(context.cluster(), context.namespace(), Map.of("app.kubernetes.io/name", NAME)),
                new HttpEndpoint(ID, context.http(NODE_PORT)));
    }

    @Override
    public List<String> controllers() {
        return List.of(NAME);
    }
}
