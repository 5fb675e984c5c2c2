package aeterna.chaos.plan;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.images.ImageUse;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Everything that the command line, JUnit and a session need to know about one stack. Creating a plan reads and deploys nothing.
 * Methods take the profile as a parameter because it can change during a run: a testbed keeps the components that it already runs.
 */
public interface StackPlan {
    /** The namespace in which the stack runs. */
    String namespace();

    /** The further namespaces that the stack deploys to. */
    default List<String> otherNamespaces() {
        return List.of();
    }

    /** Applies the rules to the stack's objects, and relates their result to the files that the objects come from. */
    default Explanation explain(Function<List<Yaml>, Explanation> rules, List<Yaml> objects) {
        return rules.apply(objects);
    }

    /**
     * Reads the stack's manifests, so that mistakes are reported before anything is created.
     *
     * @throws Problem listing the mistakes
     */
    void validate();

    /** The Java package of the stack's scenarios; empty if the stack is tested with its {@link #faults} only. */
    Optional<String> scenarioPackage();

    /** The faults that the stack can aim, and the experiment for each of them. */
    StackFaults faults();

    /** The expected verdicts that the stack declares, in addition to {@link BuiltInStack#expectations}. */
    Expectations expectations();

    /** The ids of the components that need not be deployed for scenarios that use only the given ones. */
    Set<String> unusedComponents(Profile profile, Collection<String> used);

    /** The profile with the components added that the cluster already runs: a run adds components and removes none. */
    Profile keepingDeployed(Profile profile, Cluster cluster);

    /** The images that would be used with this profile, as far as their size is known. Nothing is pulled or built. */
    Collection<Image> expectedImages(Profile profile);

    /** Builds or pulls the stack's images, and returns them by name. */
    Map<String, Image> ensureImages(Profile profile, Progress progress);

    /** The same, with those that only an upgrade or a rollback to this version runs. */
    default Map<String, Image> withUpgradeImages(Map<String, Image> images, Progress progress) {
        return images;
    }

    /** Where the images come from, given the user's choice. */
    default ImageOrigins imageOrigins(FlavourChoice choice) {
        var named = new TreeMap<String, String>();
        choice.images().forEach((name, reference) -> named.put(Image.UPSTREAM_PREFIX + name, reference));
        return new ImageOrigins(Map.of(), named, Set.of());
    }

    /** The add-ons that the stack may use. */
    Set<AddOn> addOns(Profile profile);

    /** What a resumed run and the other shards must share with a build. Two machines that build one commit get different images. */
    default String identify(String build) {
        return build;
    }

    /** How the stack uses the images from {@link #ensureImages}. */
    default ImageUse imageUse(Map<String, Image> images) {
        return new ImageUse(images.values(), Set.of(), true);
    }

    /** The hooks that only an upgrade or a rollback to this version runs. */
    default List<Yaml> upgradeOnly() {
        return List.of();
    }

    /** How an upgrade or a rollback to this version uses the images from {@link #withUpgradeImages}. */
    default ImageUse upgradeImageUse(Map<String, Image> images) {
        return imageUse(images);
    }

    /** What is deployed with the images from {@link #ensureImages}. */
    StackContents contents(Profile profile, Map<String, Image> images);

    /**
     * The plan of the same stack with a fix. It uses this plan's images.
     *
     * @throws Problem if a patch does not fit the manifests
     */
    default StackPlan patched(List<Explanation.ObjectPatch> patches) {
        throw new Problem("only the manifests of a custom stack can be patched", "Specify --stack FILE.");
    }

    /** How this version is deployed over another one of the same kind of stack; empty if it has no way to. */
    default Optional<UpgradePlan> upgradeFrom(StackPlan reference) {
        return Optional.empty();
    }

    /** The objects that an experiment applies, if its fault is a change with manifests. */
    default List<Yaml> appliedBy(String experiment) {
        return List.of();
    }

    /** The stack on a testbed, with images from {@link #ensureImages}. This call does not deploy it. */
    ComponentStack on(Testbed testbed, Profile profile, Map<String, Image> images, Timekeeper time);

    /** The stack as it is deployed on a testbed, for {@code status}. Returns within seconds even if the cluster does not respond. */
    ComponentStack deployedOn(Testbed testbed, Timekeeper time);

    /** Rejects a topology on which the stack's pods cannot be scheduled, if the stack can predict that. */
    default void requireSchedulable(Profile profile, Topology topology) {}

    /**
     * Rejects a running stack whose findings differ from its known issues, if the stack lists them.
     *
     * @param output receives the findings, line by line
     */
    default void requireKnownIssues(
            ComponentStack stack, Progress progress, Timekeeper time, Consumer<String> output) {}

    /** The properties of the deployed stack that a verdict depends on. */
    StackConditions conditions(Set<String> componentsWithImages, Set<String> images, Profile profile);
}
