package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.model.Image;
import aeterna.chaos.model.PortMapping;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The components that make a stack, on any testbed.
 *
 * @param namespace where all of it is
 * @param components in the order in which they are applied and can come up
 */
public record StackDefinition(String namespace, List<ComponentSpec> components) {
    /** As {@code stack/namespace.yaml} has them. */
    private static final String PROFILE = "aeterna.chaos/profile";

    private static final String UPSTREAM = "aeterna.chaos/upstream";
    private static final String LEFT_OUT = "aeterna.chaos/left-out";

    /** @throws IllegalArgumentException when a component needs one that does not come up before it */
    public StackDefinition {
        components = List.copyOf(components);
        var before = new LinkedHashSet<String>();
        for (var component : components) {
            if (!before.containsAll(component.needs()) || !before.add(component.id())) {
                throw new IllegalArgumentException(
                        component.id() + " must be listed once, after its dependencies: " + component.needs());
            }
        }
    }

    /** The ids of the components that every profile deploys. */
    public List<String> ids() {
        return components.stream()
                .filter(component -> !component.onRequest())
                .map(ComponentSpec::id)
                .toList();
    }

    /** The components that a profile deploys: those of every profile and those that it names, unless they are left out. */
    public List<ComponentSpec> deployedBy(Profile profile) {
        return configuredBy(profile).stream()
                .filter(component -> !profile.leftOut().contains(component.id()))
                .toList();
    }

    private List<ComponentSpec> configuredBy(Profile profile) {
        profile.components().forEach(this::component);
        return components.stream()
                .filter(component ->
                        !component.onRequest() || profile.components().contains(component.id()))
                .toList();
    }

    /** The component of that id. */
    public ComponentSpec component(String id) {
        return components.stream()
                .filter(component -> component.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "the stack has no component '" + id + "'",
                        "Use one of "
                                + components.stream().map(ComponentSpec::id).collect(Collectors.joining(", ")) + "."));
    }

    /** That component and all that it needs, directly or by way of others, in the order in which they can come up. */
    public List<String> withNeeds(String id) {
        var needed = new LinkedHashSet<String>();
        component(id).needs().forEach(need -> needed.addAll(withNeeds(need)));
        needed.add(id);
        return List.copyOf(needed);
    }

    /**
     * The images that some components run, by name.
     *
     * @param real the ids of those that run upstream's software
     */
    public static List<String> images(Collection<ComponentSpec> components, Set<String> real) {
        var replaced = components.stream()
                .filter(component -> real.contains(component.id()))
                .flatMap(component -> replacedBy(component).stream())
                .collect(Collectors.toSet());
        return components.stream()
                .flatMap(component -> component.images().stream())
                .distinct()
                .filter(image -> !replaced.contains(image))
                .toList();
    }

    /** The images that are not needed where that component is upstream's. */
    static List<String> replacedBy(ComponentSpec component) {
        return component.instrument() ? List.of() : component.images();
    }

    /** What a stack of these images is deployed with. */
    public StackManifests manifests(Path folder, Profile profile, Map<String, Image> images) {
        return StackManifests.of(configuredBy(profile), folder, profile, images);
    }

    /**
     * The topology with the ports of every component published: on the same port of 127.0.0.1, where the topology neither says another
     * nor has that one for something else. Those on request are among them, so that a testbed serves every profile.
     */
    public Topology publishedOn(Topology topology) {
        return publishedOn(topology, List.of());
    }

    /** The same with more ports of the nodes. */
    public Topology publishedOn(Topology topology, List<Integer> more) {
        var ports = new ArrayList<>(topology.ports());
        var said = topology.ports().stream().map(PortMapping::containerPort).collect(Collectors.toSet());
        var taken = topology.ports().stream().map(PortMapping::hostPort).collect(Collectors.toCollection(HashSet::new));
        taken.add(topology.apiPort());
        Stream.concat(components.stream().flatMap(component -> component.nodePorts().stream()), more.stream())
                .filter(port -> !said.contains(port))
                .forEach(port -> ports.add(new PortMapping(PortMapping.free(port, taken::add), port)));
        return new Topology(topology.name(), topology.apiPort(), topology.nodes(), ports);
    }

    /** The profile that was deployed last on a cluster; empty where no stack is. */
    public Optional<String> deployedProfile(Cluster cluster) {
        return cluster.namespaceAnnotations(namespace).map(annotations -> annotations.get(PROFILE));
    }

    /** The components that were last deployed with upstream's software on a cluster; none where no stack is. */
    public Set<String> deployedUpstream(Cluster cluster) {
        return deployedSoftware(cluster).stream()
                .map(StackDefinition::componentOf)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The same as {@link StackManifests#software} has it. */
    private Set<String> deployedSoftware(Cluster cluster) {
        return words(cluster, UPSTREAM);
    }

    /** The components that the stack on a cluster lacks; none where it is whole, or where no stack is. */
    public Set<String> leftOut(Cluster cluster) {
        return words(cluster, LEFT_OUT);
    }

    /** The profile with every component that a cluster already runs in that profile: a run adds components and removes none. */
    public Profile keepingDeployed(Profile profile, Cluster cluster) {
        if (profile.leftOut().isEmpty() || !deployedProfile(cluster).equals(Optional.of(profile.name()))) {
            return profile;
        }
        return profile.without(
                leftOut(cluster).stream().filter(profile.leftOut()::contains).collect(Collectors.toSet()));
    }

    /** Whether the components on a cluster run the software that is wanted; those that it lacks have none to compare. */
    boolean runs(Set<String> software, Cluster cluster) {
        var absent = leftOut(cluster);
        return software.stream()
                .filter(one -> !absent.contains(componentOf(one)))
                .collect(Collectors.toSet())
                .equals(deployedSoftware(cluster));
    }

    private static String componentOf(String software) {
        return software.replaceFirst("/.*", "");
    }

    private Set<String> words(Cluster cluster, String annotation) {
        return cluster
                .namespaceAnnotations(namespace)
                .map(annotations -> annotations.getOrDefault(annotation, ""))
                .stream()
                .flatMap(ids -> Stream.of(ids.split(" ")))
                .filter(id -> !id.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The same with some components made by something else, by their ids. */
    public StackDefinition with(Map<String, Function<StackContext, ? extends Component>> making) {
        return new StackDefinition(
                namespace,
                components.stream()
                        .map(component -> component.madeBy(making.getOrDefault(component.id(), component.making())))
                        .toList());
    }
}
