package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.model.testbed.ImageIds;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.Retries;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves references to image ids. The {@code docker} command pulls, so the user's login, mirror and proxy apply. */
public final class ImageResolver {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Pattern OTHER_PLATFORM =
            Pattern.compile("(?i)no matching manifest|no match for platform|no image found in");
    private static final Pattern NOT_FOUND =
            Pattern.compile("(?i)not found|manifest unknown|name unknown|does not exist");
    private static final Pattern LOGIN =
            Pattern.compile("(?i)unauthorized|denied|authentication|authorization|credentials");

    /** A tag has at most 128 characters, and a suffix is added. */
    private static final int TAG_PREFIX = 109;

    private final Programs programs;
    private final HubMirror mirror;
    private final Retries retries;
    private final ConfigDigests configurations;
    private final Map<String, LocalImage> found = new HashMap<>();
    private final boolean mayPull;
    private Platform engine;

    private record LocalImage(String id, String platform) {
        /** Docker names no platform for an image whose configuration it has not kept. */
        boolean mayRunOn(String wanted) {
            return platform.equals(wanted) || platform.equals("/");
        }
    }

    ImageResolver(Programs programs, HubMirror mirror, Retries retries, ConfigDigests configurations, boolean mayPull) {
        this.mayPull = mayPull;
        this.programs = programs;
        this.mirror = mirror;
        this.retries = retries;
        this.configurations = configurations;
    }

    /** Those of the texts that name an image that Docker has, and that the testbed can run. Nothing is pulled. */
    public List<String> present(Collection<String> texts) {
        if (texts.isEmpty()) {
            return List.of();
        }
        var listed = new EngineCommand(programs).references();
        return texts.stream()
                .filter(text -> listed.contains(ImageReference.normalized(text)))
                .filter(text -> inspect(text)
                        .filter(image -> image.mayRunOn(platform()))
                        .isPresent())
                .toList();
    }

    /**
     * Pulls an image unless Docker has it.
     *
     * @param pullSecret whether the nodes may have credentials that Docker lacks
     * @return false if the pull is left to the nodes
     * @throws Problem if the image is unavailable, or is for another platform
     */
    public boolean obtain(String reference, boolean pullSecret, Progress progress) {
        if (!ImageReference.isValid(reference)) {
            throw new Problem(
                    "invalid image reference '" + reference + "'",
                    "Use a reference such as busybox:1.37.0, with a lower-case name.");
        }
        requireObtainable(List.of(reference));
        var failure = inspect(reference).isPresent() ? Optional.<String>empty() : pull(reference, progress);
        if (failure.isEmpty()) {
            id(reference);
            return true;
        }
        if (!pullSecret || OTHER_PLATFORM.matcher(failure.get()).find()) {
            throw refusal(reference, failure.get());
        }
        progress.report(
                "images: Docker cannot pull " + reference + ", so the nodes pull it with the stack's pull Secret");
        return false;
    }

    /** Names all the images that would have to be pulled, if pulls are forbidden. */
    public void requireObtainable(Collection<String> references) {
        var missing = references.stream()
                .filter(reference -> !mayPull && inspect(reference).isEmpty())
                .toList();
        if (!missing.isEmpty()) {
            // Reports a stopped Docker as such.
            new EngineCommand(programs).references();
            throw new Problem(
                    "pulls are forbidden, and Docker lacks these images: " + String.join(", ", missing),
                    "Build or load them, or allow pulls with --image-source auto.");
        }
    }

    /** The registry is not probed first: only Docker knows its proxy, its mirrors and its certificates. */
    private Optional<String> pull(String reference, Progress progress) {
        // Reports a stopped Docker as such, and not as a missing image.
        new EngineCommand(programs).references();
        try {
            return retries.of(() -> {
                var failure = new EngineCommand(programs).pull(reference, mirror, progress);
                if (failure.isPresent()
                        && Stream.of(OTHER_PLATFORM, NOT_FOUND, LOGIN)
                                .noneMatch(lasting ->
                                        lasting.matcher(failure.get()).find())) {
                    throw new Problem(failure.get(), "");
                }
                return failure;
            });
        } catch (Problem persistent) {
            return Optional.of(persistent.getMessage());
        }
    }

    private Problem refusal(String reference, String why) {
        var login = "`docker login "
                + ImageReference.parse(mirror.source(reference)).registry() + "`";
        if (OTHER_PLATFORM.matcher(why).find()) {
            return otherPlatform(reference, "is published for other platforms only");
        }
        // Docker Hub gives the same answer for a missing repository and a private one.
        if (NOT_FOUND.matcher(why).find()) {
            return new Problem(
                    "the image " + reference + " was not found in Docker or in its registry: " + why,
                    "Check its name and tag, or create it with `docker build` or `docker load`. If it is private, run "
                            + login + ".");
        }
        if (LOGIN.matcher(why).find()) {
            return new Problem(
                    "the image " + reference + " needs a login: " + why,
                    "Run " + login
                            + " with an account that may read it, or add imagePullSecrets to the pods that use it.");
        }
        return new Problem(
                "the image " + reference + " is not in Docker and cannot be pulled: " + why,
                "Create it with `docker build` or `docker load`, or check Docker's proxy settings. If the pull was rate-limited, run "
                        + login + ", or set TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX to a Docker Hub mirror.");
    }

    private Problem otherPlatform(String reference, String what) {
        return new Problem(
                "the image " + reference + " " + what + ", but the testbed runs on " + platform(),
                "Build or pull a version for the testbed, with Docker's option `--platform " + platform() + "`.");
    }

    /**
     * The id of an image that Docker has. It stays the same for this resolver, even if the tag moves.
     *
     * @throws Problem if the image is for another platform
     */
    public String id(String reference) {
        var image = inspect(reference)
                .orElseThrow(() -> new Problem(
                        "the image " + reference + " was removed during this command",
                        "Another program removes images from Docker. Stop it and run the command again."));
        if (!image.mayRunOn(platform())) {
            throw otherPlatform(reference, "is for " + image.platform());
        }
        return image.id();
    }

    /** What identifies the build of an image that Docker has. It is the id if Docker's copy is incomplete. */
    public String build(String reference) {
        return configuration(reference).orElseGet(() -> id(reference));
    }

    private Optional<String> configuration(String reference) {
        return configurations.of(id(reference), engine().architecture());
    }

    /**
     * The same images with their ids. Two kinds of reference get a new tag, because the testbed's registry cannot serve them: a digest,
     * whose manifest Docker does not keep, and references that differ only in their registry. An incomplete image keeps its reference,
     * because the nodes pull it from its own registry.
     */
    public Map<String, Image> resolve(Map<String, Image> images) {
        inspectTogether(images.values());
        var served = new HashMap<String, String>();
        var resolved = new LinkedHashMap<String, Image>();
        images.forEach((key, image) -> {
            var build = build(image.reference());
            var complete = configuration(image.reference()).isPresent();
            var parsed = ImageReference.parse(image.reference());
            var reference = image.reference();
            if (complete && !parsed.digest().isEmpty()) {
                reference = retagged(parsed, parsed.digest());
            } else if (complete
                    && !served.computeIfAbsent(parsed.repository() + ":" + parsed.tag(), any -> build)
                            .equals(build)) {
                reference = retagged(parsed, build);
            }
            resolved.put(key, new Image(image.name(), image.flavour(), reference, id(image.reference()), build));
        });
        return resolved;
    }

    /**
     * An image that was just built, in the place of a reference of the manifests. Each build has its own tag on the nodes, which does
     * not end as a commit's would.
     *
     * @param written may be a placeholder, such as {@code ${IMAGE}}
     * @param tag what Docker calls it now
     */
    public Image built(String written, String tag) {
        var name = ImageReference.parse(ImageReference.isValid(written) ? written : "aeterna-chaos-build:image");
        return new Image(written, Image.Flavour.REAL, retagged(name, build(tag)) + "-local", id(tag), build(tag));
    }

    /** The tag stays in front, because operators read a version from it. */
    private static String retagged(ImageReference reference, String digest) {
        var tag = reference.tag().isEmpty() ? "digest" : reference.tag();
        return reference.name() + ":" + tag.substring(0, Math.min(TAG_PREFIX, tag.length())) + "-"
                + ImageIds.abbreviated(digest);
    }

    /** An image that was pulled by digest from a mirror has only the mirror's name. */
    private Optional<LocalImage> inspect(String reference) {
        var name = ImageReference.normalized(reference);
        return Optional.ofNullable(found.computeIfAbsent(
                name,
                any -> inDocker(name)
                        .or(() -> name.contains("@") ? inDocker(mirror.source(name)) : Optional.empty())
                        .orElse(null)));
    }

    /** One call of Docker instead of one for each image. If any is missing, they are inspected separately later. */
    private void inspectTogether(Collection<Image> images) {
        var names = images.stream()
                .map(image -> ImageReference.normalized(image.reference()))
                .filter(name -> !found.containsKey(name))
                .distinct()
                .toList();
        var inspected = names.size() > 1 ? inDocker(names) : List.<LocalImage>of();
        for (var i = 0; i < inspected.size(); i++) {
            found.put(names.get(i), inspected.get(i));
        }
    }

    private Optional<LocalImage> inDocker(String name) {
        return inDocker(List.of(name)).stream().findFirst();
    }

    /** In the order of the names; empty unless Docker has them all. */
    private List<LocalImage> inDocker(List<String> names) {
        var answer = programs.capture(
                Invocation.of("docker", "image", "inspect", "--format", "{{.Id}} {{.Os}}/{{.Architecture}}")
                        .and(names)
                        .atMost(TIMEOUT));
        var images = answer.out()
                .lines()
                .map(line -> line.strip().split(" ", 2))
                .filter(words -> words.length == 2)
                // Podman omits the algorithm.
                .map(words -> new LocalImage(words[0].contains(":") ? words[0] : "sha256:" + words[0], words[1]))
                .toList();
        return answer.ok() && images.size() == names.size() ? images : List.of();
    }

    private String platform() {
        return "linux/" + engine().architecture();
    }

    private Platform engine() {
        if (engine == null) {
            engine = Platform.ofEngine(programs);
        }
        return engine;
    }
}
