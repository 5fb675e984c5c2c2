package aeterna.chaos.aeterna.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.stack.Profile;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlavourChoiceTest {
    private static final RealFlavours UPSTREAM = RealFlavours.read(Path.of("stack"));

    @TempDir
    private Path cache;

    private final Set<String> engine = new TreeSet<>();
    private final Set<String> asked = new TreeSet<>();

    private void there(String component) {
        engine.addAll(UPSTREAM.get(component).images().values());
    }

    /** Upstream's own images of those that were chosen. */
    private Map<String, Image> choose(Map<String, String> flavours, Map<String, String> images, ImageMode mode) {
        return real(FlavourResolver.of(new FlavourChoice(flavours, images, Map.of()))
                .decide(UPSTREAM, mode, Map.of(), this::obtain));
    }

    private static Map<String, Image> real(FlavourResolver.ChosenFlavours chosen) {
        return chosen.images().entrySet().stream()
                .filter(entry -> entry.getValue().flavour() == Image.Flavour.REAL)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private Set<String> obtain(Collection<String> references) {
        asked.addAll(references);
        return references.stream().filter(engine::contains).collect(Collectors.toSet());
    }

    @Test
    void upstreamRunsWhereAllOfItsImagesAre() {
        there("qdrant");
        there("postgres");
        engine.remove(UPSTREAM.get("postgres").images().get("postgres-operator"));

        assertThat(choose(Map.of(), Map.of(), ImageMode.AUTO))
                .containsExactly(Map.entry(
                        "real.qdrant",
                        new Image(
                                "real.qdrant",
                                Image.Flavour.REAL,
                                UPSTREAM.get("qdrant").images().get("qdrant"))));
    }

    /** Only where its images come from differs: what it runs is the same with a registry and without. */
    @Test
    void whatIsBuiltFromUpstreamsSourceIsUpstreamsEverywhere() {
        there("pooler");

        var chosen = FlavourResolver.of(FlavourChoice.none())
                .decide(UPSTREAM, ImageMode.AUTO, Map.of(), this::obtain)
                .images();

        assertThat(chosen)
                .containsEntry(
                        "real.postgres-operator",
                        new Image("real.postgres-operator", Image.Flavour.OFFLINE, "cloudnative-pg"))
                .containsEntry(
                        "real.pooler",
                        new Image(
                                "real.pooler",
                                Image.Flavour.REAL,
                                UPSTREAM.get("pooler").images().get("pooler")));
    }

    /** Their names are settled before they are built, all in one go with the others. */
    @Test
    void whatIsBuiltFromUpstreamsSourceIsNeverPulled() {
        var recipes = Recipes.read(Path.of("images"));
        assertThat(UPSTREAM.components().values())
                .flatExtracting(component -> component.built().values())
                .isNotEmpty()
                .allSatisfy(recipe -> assertThat(recipes.get(recipe).real()).isEmpty());
    }

    @Test
    void whatScenariosMissSomethingInIsNotChosenByItself() {
        there("api");
        assertThat(choose(Map.of(), Map.of(), ImageMode.AUTO)).isEmpty();
        assertThat(asked)
                .doesNotContainAnyElementsOf(UPSTREAM.get("api").images().values());
        assertThat(choose(Map.of("api", "real"), Map.of(), ImageMode.AUTO)).containsKey("real.api");
    }

    @Test
    void whoWantsOursIsNotKeptWaiting() {
        there("qdrant");
        assertThat(choose(Map.of(), Map.of(), ImageMode.OFFLINE)).isEmpty();
        assertThat(choose(Map.of("qdrant", "offline"), Map.of(), ImageMode.AUTO))
                .isEmpty();
        assertThat(asked).doesNotContain(UPSTREAM.get("qdrant").images().get("qdrant"));
    }

    @Test
    void whatIsAskedForAndMissingIsNamed() {
        assertThatThrownBy(() -> choose(Map.of("opal", "real"), Map.of(), ImageMode.OFFLINE))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("opal cannot run upstream images: docker.io/permitio/opal-server:");
        assertThatThrownBy(() -> choose(Map.of(), Map.of(), ImageMode.REAL)).isInstanceOf(Problem.class);
    }

    @Test
    void anotherImageTakesThePinnedOnesPlace() {
        engine.add("registry/qdrant:mine");

        assertThat(choose(Map.of(), Map.of("qdrant", "registry/qdrant:mine"), ImageMode.AUTO))
                .extractingByKey("real.qdrant")
                .isEqualTo(new Image("real.qdrant", Image.Flavour.REAL, "registry/qdrant:mine"));
    }

    /** Dragonfly's operator comes with a proxy of its own: without that image its pod never starts. */
    @Test
    void whatAnOperatorsManifestNamesBesideIsNeededToo() {
        there("cache");
        var source = withManifests(manifest -> {
            assertThat(manifest).startsWith("https://").endsWith("dragonfly-operator.yaml");
            return Set.of("quay.io/proxy:1", UPSTREAM.get("cache").images().get("cache-operator"));
        });

        assertThat(FlavourResolver.of(FlavourChoice.none()).decide(UPSTREAM, ImageMode.AUTO, Map.of(), source))
                .satisfies(chosenFlavours -> assertThat(real(chosenFlavours)).isEmpty())
                .satisfies(chosenFlavours -> assertThat(chosenFlavours.obstacles())
                        .containsEntry("cache", "quay.io/proxy:1 is not in Docker and cannot be pulled"));

        engine.add("quay.io/proxy:1");
        assertThat(FlavourResolver.of(FlavourChoice.none())
                        .decide(UPSTREAM, ImageMode.AUTO, Map.of(), source)
                        .images())
                .containsKeys("real.cache", "real.cache-operator", "real.quay.io/proxy:1");
    }

    @Test
    void aProfileMayOnlyHaveOurs() {
        there("cache");
        var wants = Map.of("cache", "offline");

        assertThat(real(FlavourResolver.of(FlavourChoice.none()).decide(UPSTREAM, ImageMode.AUTO, wants, this::obtain)))
                .isEmpty();
        assertThatThrownBy(() -> FlavourResolver.of(new FlavourChoice(Map.of("cache", "real"), Map.of(), Map.of()))
                        .decide(UPSTREAM, ImageMode.AUTO, wants, this::obtain))
                .isInstanceOf(Problem.class)
                .hasMessage("the profile requires the flavour offline for cache");
    }

    @ParameterizedTest
    @CsvSource({
        "chaos.flavour.postgress, real, no upstream image is defined for the component 'postgress'",
        "chaos.flavour.postgres, reel, unknown flavour 'reel' for postgres",
        "chaos.image.postgress, x:1, unknown upstream image 'postgress'",
        "chaos.image.qdrant, qdrant/qdrant, the image 'qdrant/qdrant' for qdrant is not pinned",
        "chaos.image.qdrant, qdrant/qdrant:latest, the image 'qdrant/qdrant:latest' for qdrant is not pinned",
        "chaos.operator.postgres, no/such.yaml, the operator's manifest 'no/such.yaml' does not exist",
        "chaos.operator.qdrant, file, the component qdrant has no operator"
    })
    void aWrongNameIsToldApart(String property, String value, String message) {
        var properties = new Properties();
        properties.setProperty(property, value);

        assertThatThrownBy(() -> FlavourResolver.of(FlavourChoice.of(RunOptions.of(properties)))
                        .check(UPSTREAM))
                .isInstanceOf(Problem.class)
                .hasMessage(message);
    }

    @Test
    void noImageOfAComponentThatIsLeftOutIsAskedFor() {
        var stack = Path.of("stack");
        var profile = Profile.read(stack, "recommended").without(Set.of("qdrant", "cache", "opal", "monitoring"));
        var recipes = Images.of(
                        Path.of("").toAbsolutePath(),
                        ImageMode.OFFLINE,
                        new FakePrograms(),
                        Map.of("XDG_CACHE_HOME", cache.toString()))
                .recipes();

        var images = FlavourResolver.of(new FlavourChoice(Map.of("opal", "real"), Map.of(), Map.of()))
                .named(AeternaStack.DEFINITION, stack, recipes, ImageMode.AUTO, profile, this::obtain);

        assertThat(images)
                .containsOnlyKeys(
                        "api",
                        "s3",
                        "real.postgres",
                        "real.postgres-operator",
                        "real.pooler",
                        "real.backup",
                        "real.backup-operator");
        assertThat(asked).isNotEmpty().allMatch(reference -> reference.contains("cloudnative-pg"));
    }

    @Test
    void upstreamsImagesForAllLeaveTheApiOurs() {
        UPSTREAM.components().keySet().forEach(this::there);

        assertThat(choose(Map.of(), Map.of(), ImageMode.REAL))
                .containsKey("real.qdrant")
                .doesNotContainKey("real.api");
        assertThat(choose(Map.of("api", "real"), Map.of(), ImageMode.REAL)).containsKey("real.api");
    }

    @Test
    void aFailedPullOfWhatAManifestNamesIsNotAnsweredWithASubstitute() {
        there("cache");
        var source = new FlavourResolver.Source() {
            @Override
            public Set<String> obtain(Collection<String> references) {
                if (references.contains("quay.io/proxy:1")) {
                    throw new Problem("toomanyrequests", "Run it again later.");
                }
                return FlavourChoiceTest.this.obtain(references);
            }

            @Override
            public Set<String> namedBy(String manifest) {
                return Set.of("quay.io/proxy:1");
            }
        };

        assertThatThrownBy(() ->
                        FlavourResolver.of(FlavourChoice.none()).decide(UPSTREAM, ImageMode.AUTO, Map.of(), source))
                .hasMessage("toomanyrequests");
    }

    @Test
    void aNamedImageIsUsedOrRefused() {
        engine.add("mine/api:1");
        var named = Map.of("api", "mine/api:1");
        for (var mode : ImageMode.values()) {
            UPSTREAM.components().keySet().forEach(this::there);
            assertThat(choose(Map.of(), named, mode).get("real.api").reference())
                    .isEqualTo("mine/api:1");
        }
        assertThatThrownBy(() -> choose(Map.of("api", "offline"), named, ImageMode.AUTO))
                .hasMessageContaining("would ignore the image");
    }

    @Test
    void aManifestThatCannotBeDownloadedIsNotAnsweredWithASubstitute() {
        there("cache");
        var source = withManifests(manifest -> {
            assertThat(UPSTREAM.checksums()).containsKey(manifest);
            throw new Problem("answered 429", "Try again later.");
        });

        assertThatThrownBy(() ->
                        FlavourResolver.of(FlavourChoice.none()).decide(UPSTREAM, ImageMode.AUTO, Map.of(), source))
                .hasMessage("answered 429");
    }

    private FlavourResolver.Source withManifests(Function<String, Set<String>> images) {
        return new FlavourResolver.Source() {
            @Override
            public Set<String> obtain(Collection<String> references) {
                return FlavourChoiceTest.this.obtain(references);
            }

            @Override
            public Set<String> namedBy(String manifest) {
                return images.apply(manifest);
            }
        };
    }
}
