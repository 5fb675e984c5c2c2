package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.model.PortMapping;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The components of a stack, independent of any testbed.
 *
 * @param components in dependency order
 */
public record StackDefinition(String namespace, List<ComponentSpec> components) {
    /** The annotations that record a deployment on the stack's namespace. */
    private static final String PROFILE = "aeterna.chaos/profile";

    private static final String UPSTREAM = "aeterna.chaos/upstream";
    private static final String LEFT_OUT = "aeterna.chaos/left-out";

    /** @throws IllegalArgumentException if a component precedes one of its dependencies */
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

    /** The components of a profile, including those that a run leaves out. */
    public List<ComponentSpec> configuredBy(Profile profile) {
        profile.components().forEach(this::component);
        return components.stream()
                .filter(component ->
                        !component.onRequest() || profile.components().contains(component.id()))
                .toList();
    }

    public ComponentSpec component(String id) {
        return components.stream()
                .filter(component -> component.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "the stack has no component '" + id + "'",
                        "Use one of "
                                + components.stream().map(ComponentSpec::id).collect(Collectors.joining(", ")) + "."));
    }

    /** A component and its transitive dependencies, in dependency order. */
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
    public static List<String> replacedBy(ComponentSpec component) {
        return component.keepsImages() ? List.of() : component.images();
    }

    /**
     * The topology with every component's node ports and some more published, each on the same host port if that is free. Optional
     * components are included, so that a testbed serves every profile.
     */
    public Topology publishedOn(Topology topology, List<Integer> more) {
        var ports = new ArrayList<>(topology.ports());
        var published =
                topology.ports().stream().map(PortMapping::containerPort).collect(Collectors.toSet());
        var taken = topology.ports().stream().map(PortMapping::hostPort).collect(Collectors.toCollection(HashSet::new));
        taken.add(topology.apiPort());
        Stream.concat(components.stream().flatMap(component -> component.nodePorts().stream()), more.stream())
                .filter(port -> !published.contains(port))
                .forEach(port -> ports.add(new PortMapping(PortMapping.free(port, taken::add), port)));
        return new Topology(topology.name(), topology.apiPort(), topology.nodes(), ports);
    }

    /** The name of the deployed profile; empty if no stack is deployed. */
    public Optional<String> deployedProfile(Cluster cluster) {
        return cluster.namespaceAnnotations(namespace).map(annotations -> annotations.get(PROFILE));
    }

    /** The deployed components that run upstream's software. */
    public Set<String> deployedUpstream(Cluster cluster) {
        return words(cluster, UPSTREAM).stream()
                .map(StackDefinition::componentOf)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The components that the deployed stack leaves out. */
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

    /** Whether the deployed components run the wanted software. Components that are left out are ignored. */
    boolean runs(Set<String> software, Cluster cluster) {
        var absent = leftOut(cluster);
        return software.stream()
                .filter(one -> !absent.contains(componentOf(one)))
                .collect(Collectors.toSet())
                .equals(words(cluster, UPSTREAM));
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
}
