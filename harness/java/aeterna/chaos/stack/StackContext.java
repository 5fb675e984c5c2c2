package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a component is made with.
 *
 * @param upstream the upstream software that there is
 * @param real the components that run it
 * @param earlier the components that are made already, in the order in which they can come up
 */
public record StackContext(
        StackDefinition definition,
        StackSettings settings,
        RealFlavours upstream,
        Set<String> real,
        List<Component> earlier) {
    /** The testbed's cluster. */
    public Cluster cluster() {
        return settings.testbed().cluster();
    }

    /** Where the whole stack is. */
    public String namespace() {
        return definition.namespace();
    }

    /** How the stack is configured. */
    public Profile profile() {
        return settings.profile();
    }

    /** The flaws that the profile is known to have on this testbed. */
    public ExpectedFlaws known() {
        return settings.profile().expected().on(settings.testbed().topology());
    }

    /** True when that component runs upstream's software. */
    public boolean isReal(String component) {
        return real.contains(component);
    }

    /** Why upstream's software, where that component runs it, cannot do something; empty when it can. */
    public Optional<String> lacks(String component, String ability) {
        return Optional.of(component)
                .filter(real::contains)
                .map(id -> upstream.get(id).lacks().get(ability));
    }

    /** What the stack is deployed with. */
    public StackManifests manifests() {
        return definition.manifests(settings.folder(), settings.profile(), settings.images());
    }

    /** Where clients reach a port of the nodes: host and port. */
    public String address(int nodePort) {
        return settings.testbed().address(nodePort);
    }

    /** The address of what answers HTTP on a port of the nodes. */
    public String http(int nodePort) {
        return "http://" + address(nodePort);
    }

    /** The component of that type, which must have been made before. */
    public <T extends Component> T component(Class<T> type) {
        return ComponentAccess.ALL.to(type, earlier, profile());
    }
}
