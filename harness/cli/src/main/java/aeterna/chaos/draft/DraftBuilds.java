package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.format.Shell;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.yaml.YamlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drafts the {@code build} key: it matches the images of the manifests with the builds of the repository.
 *
 * @param directory the directory that the stack file will be in
 */
record DraftBuilds(RepositoryBuilds repository, Path directory) {
    /** Official images and publishers that applications commonly run beside their own images. */
    private static final Pattern PUBLIC =
            Pattern.compile("(.*/)?(busybox|alpine|ubuntu|debian|bash|curl|kubectl|wait-for|k8s-wait-for)"
                    + "|(.*/library/)?(nginx|httpd|haproxy|caddy|traefik|varnish|node|python|golang|ruby|php|openjdk|eclipse-temurin|tomcat"
                    + "|wordpress|ghost|adminer|registry|consul|vault|solr|kong|docker)"
                    + "|(.*/)?(bitnami(legacy)?|nginxinc|envoyproxy|prom|prometheus|grafana|otel|jaegertracing"
                    + "|fluent|istio|hashicorp|keycloak"
                    + "|oauth2-proxy|jetstack|cloudnative-pg|cloud-sql-connectors|cloudsql-docker|confluentinc|apache)/.*"
                    + "|(registry\\.k8s\\.io|k8s\\.gcr\\.io|docker\\.elastic\\.co|mcr\\.microsoft\\.com)/.*");

    /** Words that a pipeline replaces, and that are valid as a tag. */
    private static final Pattern PLACEHOLDER_TAG =
            Pattern.compile("__\\w+__|[A-Z_]*(TAG|VERSION|SHA|COMMIT)[A-Z_]*|(?i:placeholder|(replace|change)[-_]?me)");

    /** @param certain whether a file of the repository names the image */
    private record BuildMatch(BuildCandidate build, boolean certain) {}

    /** The lines of the key and its comments. */
    List<String> lines(CustomManifests manifests) {
        var images = imagesOf(manifests);
        var matches = new LinkedHashMap<String, BuildMatch>();
        images.forEach((image, users) -> match(image, users).ifPresent(match -> matches.put(image, match)));
        addMainImage(images.keySet(), matches);
        matches.replaceAll((image, match) -> new BuildMatch(repository.completed(match.build()), match.certain()));
        var lines = new ArrayList<String>();
        if (matches.isEmpty()) {
            lines.add("# To test a pull request with --against REVISION, say how its images are built.");
            lines.add("# Write 'build: none' if this repository builds no image.");
            lines.add("# build: {"
                    + YamlText.of(images.keySet().stream().findFirst().orElse("IMAGE")) + ": {context: .}}");
        } else {
            lines.add("build:  # run builds these images, and with --against REVISION also those of that revision");
            matches.forEach((image, match) ->
                    lines.add("  " + YamlText.of(image) + ": " + match.build().entry(directory) + comment(match)));
            var others = images.keySet().stream()
                    .filter(image -> !matches.containsKey(image))
                    .toList();
            if (!others.isEmpty()) {
                lines.add("  # No build was found for " + String.join(", ", others)
                        + ". Add those that this repository builds.");
            }
        }
        manifests.images().stream()
                .filter(image -> isPlaceholder(image) && !matches.containsKey(key(image)))
                .forEach(image -> lines.add(StackDraft.CHECK + "no registry has the image " + image
                        + ". Add it under 'build', or pass --image " + Shell.quote(key(image) + "=REFERENCE") + "."));
        // Comments quote names from the repository, which may contain anything.
        return lines.stream().map(line -> line.replaceAll("\\R", " ")).toList();
    }

    /** The images that may be the team's own, by their key under {@code build}, each with the names of its workloads and containers. */
    private Map<String, Set<String>> imagesOf(CustomManifests manifests) {
        var bases = repository.bases().map(DraftBuilds::key).collect(Collectors.toSet());
        var images = new LinkedHashMap<String, Set<String>>();
        for (var object : manifests.objects()) {
            PodTemplates.workloadSpec(object).stream()
                    .flatMap(PodTemplates::allContainers)
                    .forEach(container -> {
                        var image = key(container.textAt("image").orElse(""));
                        var foreign = PUBLIC.matcher(image).matches()
                                || bases.contains(image)
                                || (DataStore.named(container).isPresent() && isStoreOfOthers(image));
                        if (!image.isEmpty() && !foreign) {
                            var users = images.computeIfAbsent(image, any -> new LinkedHashSet<>());
                            container.textAt("name").ifPresent(users::add);
                            users.add(KubeObjects.name(object));
                        }
                    });
        }
        return images;
    }

    /** A team's own image of a store has a longer name than the store's, such as {@code shop-postgres}, and a build of that name. */
    private boolean isStoreOfOthers(String image) {
        return image.matches("[^/-]*")
                || repository.candidates().stream()
                        .noneMatch(build -> names(build, image)
                                || (image.contains("-") && build.names().contains(lastName(image))));
    }

    private Optional<BuildMatch> match(String image, Set<String> users) {
        if (image.startsWith("ko://")) {
            return repository.ko(image).map(build -> new BuildMatch(build, true));
        }
        var candidates = repository.candidates();
        var named = candidates.stream().filter(build -> names(build, image)).findFirst();
        if (named.isPresent()) {
            return named.map(build -> new BuildMatch(build, true));
        }
        var all = Stream.concat(candidates.stream(), repository.stages()).toList();
        var name = words(lastName(image));
        // A workload's name says too little about an image that has a name of its own.
        var wanted = lastName(image).matches("[a-z0-9._-]+")
                ? List.of(name)
                : users.stream().map(DraftBuilds::words).toList();
        return wanted.stream()
                .flatMap(one -> all.stream()
                        .filter(build -> likeness(build, one) > 0)
                        .max(Comparator.comparing(build -> likeness(build, one)))
                        .stream())
                .findFirst()
                .map(build -> new BuildMatch(build, false));
    }

    private static boolean names(BuildCandidate build, String image) {
        return build.image().map(DraftBuilds::key).filter(image::equals).isPresent();
    }

    /** Highest for the same name, and otherwise the length of the last words that one name has in common with the other. */
    private static int likeness(BuildCandidate build, String name) {
        return build.names().stream()
                .map(DraftBuilds::words)
                .mapToInt(own -> own.replace("-", "").equals(name.replace("-", ""))
                        ? Integer.MAX_VALUE
                        : name.endsWith("-" + own) ? own.length() : 0)
                .max()
                .orElse(0);
    }

    /** The build of the whole repository belongs to the only image that is left, whatever its name. */
    private void addMainImage(Set<String> images, Map<String, BuildMatch> matches) {
        var left = images.stream()
                .filter(image -> !matches.containsKey(image) && !image.startsWith("ko://"))
                .toList();
        var root = repository.root();
        if (left.size() == 1
                && matches.values().stream()
                        .noneMatch(match -> match.build().context().equals(root))) {
            repository.candidates().stream()
                    .filter(build -> build.context().equals(root)
                            && build.image()
                                    .filter(image -> image.contains("/"))
                                    .isEmpty())
                    .findFirst()
                    .ifPresent(build -> matches.put(left.get(0), new BuildMatch(build, false)));
        }
    }

    private String comment(BuildMatch match) {
        var source = StackDraft.relative(match.build().source(), directory);
        var guesses = Stream.concat(
                        match.certain() ? Stream.empty() : Stream.of(source + " builds this image"),
                        match.build().doubts().stream())
                .toList();
        return guesses.isEmpty() ? "  # from " + source : StackDraft.GUESSED + String.join("; ", guesses);
    }

    private static boolean isPlaceholder(String image) {
        return !ImageReference.isValid(image)
                || PLACEHOLDER_TAG.matcher(ImageReference.parse(image).tag()).matches();
    }

    /** The name without its tag, which stands for every tag. A placeholder stays as it is written. */
    private static String key(String image) {
        return ImageReference.isValid(image) ? ImageReference.parse(image).name() : image;
    }

    /** The last part of an image's name. */
    static String lastName(String image) {
        return image.replaceFirst(".*/", "").replaceFirst("[:@].*", "");
    }

    private static String words(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    }
}
