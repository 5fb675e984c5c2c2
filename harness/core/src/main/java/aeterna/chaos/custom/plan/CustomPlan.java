package aeterna.chaos.custom.plan;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.custom.connect.PodClients;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.ImageOverrides;
import aeterna.chaos.custom.deploy.LocalBuilds;
import aeterna.chaos.custom.deploy.ManifestImages;
import aeterna.chaos.custom.deploy.ManifestPatches;
import aeterna.chaos.custom.deploy.MetricsUse;
import aeterna.chaos.custom.deploy.OwnImages;
import aeterna.chaos.custom.deploy.Seed;
import aeterna.chaos.custom.deploy.SetupCommand;
import aeterna.chaos.custom.deploy.SourceFixes;
import aeterna.chaos.custom.deploy.VolumeUse;
import aeterna.chaos.custom.source.ImageBuilder;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.image.Recipe;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.results.Substitutes;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.AddOn;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.ImageOrigins;
import aeterna.chaos.plan.PlanContext;
import aeterna.chaos.plan.StackConditions;
import aeterna.chaos.plan.StackContents;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.probe.Probes;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stack.images.ImageUse;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The plan of a custom stack, which a stack file describes. */
public final class CustomPlan implements StackPlan {
    private final PlanContext context;
    private final LocalBuilds builds;
    private final StackFile file;
    private final Optional<String> probeImage;
    private final ImageOverrides overrides;
    private final OwnImages own;
    private CustomManifests manifests;
    private CustomManifests upgradeHooks;
    private List<String> replacedImages = List.of();

    /** @param probeImage the image of the client pods in an existing cluster; empty on a testbed */
    public CustomPlan(
            PlanContext context,
            LocalBuilds builds,
            StackFile file,
            Optional<String> probeImage,
            ImageOverrides overrides) {
        this.overrides = overrides;
        this.context = context;
        this.builds = builds;
        this.file = file;
        this.probeImage = probeImage;
        own = new OwnImages(
                file.build(),
                overrides,
                () -> new ImageBuilder(
                        context.programs(),
                        context.images().resolver(),
                        context.images().cacheDirectory()));
        if (probeImage.isPresent()) {
            PodClients.requireSupported(file);
        }
    }

    /** Rendered once, because a chart may generate new passwords each time. */
    CustomManifests manifests() {
        if (manifests == null) {
            manifests = CustomManifests.of(file, context.programs(), builds);
        }
        return manifests;
    }

    /** The hooks that only an upgrade or a rollback to this version runs. */
    CustomManifests upgradeHooks() {
        if (upgradeHooks == null) {
            upgradeHooks = manifests().upgradeHooks();
        }
        return upgradeHooks;
    }

    Optional<Seed> seed() {
        return Seed.of(file, context.programs());
    }

    @Override
    public List<Yaml> upgradeOnly() {
        return upgradeHooks().objects();
    }

    private CustomManifests withUpgradeHooks() {
        var all = Stream.concat(manifests().objects().stream(), upgradeHooks().objects().stream());
        return new CustomManifests(
                all.toList(),
                manifests().steps(),
                manifests().substitutes(),
                manifests().changes());
    }

    @Override
    public String namespace() {
        return file.namespace();
    }

    @Override
    public List<String> otherNamespaces() {
        return manifests().objects().stream()
                .filter(object -> !KubeObjects.kind(object).matches("Role|RoleBinding|ConfigMap|Secret|ServiceAccount"))
                .map(KubeObjects::namespace)
                .filter(other -> !other.isEmpty() && !other.equals(namespace()))
                .distinct()
                .toList();
    }

    @Override
    public Explanation explain(Function<List<Yaml>, Explanation> rules, List<Yaml> objects) {
        return new SourceFixes(manifests().steps()).explain(rules, List.of());
    }

    @Override
    public void validate() {
        seed();
        // Only a name that the installation lacks is worth another rendering.
        own.validate((own.namesOthersThan(manifests().images()) ? withUpgradeHooks() : manifests()).images());
    }

    @Override
    public Optional<String> scenarioPackage() {
        return Optional.empty();
    }

    @Override
    public StackFaults faults() {
        return new CustomFaults(file, manifests(), probeImage.isPresent());
    }

    @Override
    public Expectations expectations() {
        return file.expectations();
    }

    /** A custom stack is always deployed completely. */
    @Override
    public Set<String> unusedComponents(Profile profile, Collection<String> used) {
        return Set.of();
    }

    @Override
    public Profile keepingDeployed(Profile profile, Cluster cluster) {
        return profile;
    }

    /** The size of a custom stack's images is unknown. */
    @Override
    public Collection<Image> expectedImages(Profile profile) {
        return List.of();
    }

    /** The keys are the manifests' references. */
    @Override
    public Map<String, Image> ensureImages(Profile profile, Progress progress) {
        var byReference = builds.ensure(manifests(), file.userWork().images(), own, progress);
        replacedImages = replaced(byReference);
        return byReference;
    }

    @Override
    public Map<String, Image> withUpgradeImages(Map<String, Image> images, Progress progress) {
        return images.keySet().containsAll(upgradeHooks().images())
                ? images
                : builds.ensure(withUpgradeHooks(), file.userWork().images(), own, progress);
    }

    @Override
    public ImageOrigins imageOrigins(FlavourChoice choice) {
        var written = withUpgradeHooks().images();
        return new ImageOrigins(own.contexts(written), own.named(written), own.external(written));
    }

    @Override
    public String identify(String build) {
        return own.identify(build);
    }

    @Override
    public ImageUse upgradeImageUse(Map<String, Image> images) {
        return new ManifestImages(withUpgradeHooks()).use(images, true);
    }

    @Override
    public Set<AddOn> addOns(Profile profile) {
        if (MetricsUse.isPossible(manifests())) {
            // This includes the stacks whose manifests do not show all that they create.
            return AddOn.ALL;
        }
        return VolumeUse.isPossible(manifests()) ? Set.of(AddOn.STORAGE) : Set.of();
    }

    @Override
    public ImageUse imageUse(Map<String, Image> images) {
        return new ManifestImages(manifests()).use(images, file.source().isPresent());
    }

    /** The images that a local build replaced. A reference to a recipe itself asks for that build, and replaces nothing. */
    static List<String> replaced(Map<String, Image> byReference) {
        return byReference.entrySet().stream()
                .filter(image -> image.getValue().flavour() == Image.Flavour.OFFLINE)
                .filter(image -> !image.getKey().startsWith(Recipe.REPOSITORY + "/"))
                .map(image -> Substitutes.REPLACED_IMAGE + image.getKey() + " (replaced by the local build "
                        + image.getValue().name() + ")")
                .sorted()
                .toList();
    }

    @Override
    public StackContents contents(Profile profile, Map<String, Image> images) {
        return new StackContents(
                manifests().objects(),
                manifests().steps().stream()
                        .filter(SetupCommand.class::isInstance)
                        .flatMap(step -> step.fingerprint().stream())
                        .toList());
    }

    @Override
    public CustomPlan patched(List<Explanation.ObjectPatch> patches) {
        var plan = new CustomPlan(context, builds, file, probeImage, overrides);
        plan.manifests = manifests().patched(new ManifestPatches(patches));
        plan.replacedImages = replacedImages;
        return plan;
    }

    StackFile file() {
        return file;
    }

    @Override
    public Optional<UpgradePlan> upgradeFrom(StackPlan reference) {
        var earlier = (CustomPlan) reference;
        return Optional.of(new CustomUpgrade(earlier, this, new UpgradeData(earlier, this)));
    }

    @Override
    public List<Yaml> appliedBy(String experiment) {
        return manifests().changes().stream()
                .filter(change -> experiment.equals(file.name() + "." + change.experiment()))
                .flatMap(change -> change.objects().values().stream())
                .toList();
    }

    @Override
    public OwnStack on(Testbed testbed, Profile profile, Map<String, Image> images, Timekeeper time) {
        var replaced = new TreeMap<String, String>();
        images.forEach((written, image) -> replaced.put(written, image.reference()));
        var ids = new TreeMap<String, String>();
        images.forEach((written, image) -> ids.put(written, image.id()));
        var clientImages = probeImage
                .map(reference -> Map.of(Probes.IMAGE, new Image(Probes.IMAGE, Image.Flavour.OFFLINE, reference)))
                .orElse(Map.of());
        return new OwnStack(
                file,
                manifests().withImages(replaced),
                ids,
                new StackSettings(testbed, OwnStack.profile(file), clientImages, time));
    }

    @Override
    public OwnStack deployedOn(Testbed testbed, Timekeeper time) {
        return on(testbed, OwnStack.profile(file), Map.of(), time);
    }

    @Override
    public StackConditions conditions(Set<String> componentsWithImages, Set<String> images, Profile profile) {
        return new StackConditions(file.location(), replacedImages, List.of(), List.of());
    }
}
