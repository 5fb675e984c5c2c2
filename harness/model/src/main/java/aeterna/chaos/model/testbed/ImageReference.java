package aeterna.chaos.model.testbed;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * An image reference, with the defaults of Docker and containerd filled in.
 *
 * @param registry such as {@code docker.io}
 * @param repository such as {@code library/busybox}
 * @param tag empty only if there is a digest
 * @param digest empty if there is none
 */
public record ImageReference(String registry, String repository, String tag, String digest) {
    private static final String HUB = "docker.io";
    private static final Pattern SYNTAX = Pattern.compile(
            "(\\w[\\w.-]*(:\\d+)?/)?[a-z0-9][a-z0-9._/-]*(:\\w[\\w.-]{0,127})?(@sha\\d+:[0-9a-f]{64,})?");

    /** Whether a text has the form of a reference. */
    public static boolean isValid(String text) {
        return SYNTAX.matcher(text).matches();
    }

    /** Whether a reference has an explicit tag or digest. */
    public static boolean hasVersion(String text) {
        return text.lastIndexOf(':') > text.lastIndexOf('/');
    }

    /** Splits a reference, without validating it. */
    public static ImageReference parse(String text) {
        var at = text.indexOf('@');
        var name = at < 0 ? text : text.substring(0, at);
        var tag = at < 0 ? "latest" : "";
        if (hasVersion(name)) {
            tag = name.substring(name.lastIndexOf(':') + 1);
            name = name.substring(0, name.lastIndexOf(':'));
        }
        var first = name.substring(0, Math.max(0, name.indexOf('/')));
        var hasHost = first.contains(".") || first.contains(":") || first.equals("localhost");
        var path = hasHost ? name.substring(first.length() + 1) : name;
        var hub = !hasHost || Set.of(HUB, "index.docker.io").contains(first);
        return new ImageReference(
                hub ? HUB : first,
                hub && !path.contains("/") ? "library/" + path : path,
                tag,
                at < 0 ? "" : text.substring(at + 1));
    }

    /** The same text for every spelling of a reference, such as {@code busybox:latest}. */
    public static String normalized(String text) {
        return parse(text).toString();
    }

    /** The registry and the repository, as Docker lists them. */
    public String name() {
        return registry.equals(HUB) ? repository.replaceFirst("^library/(?!.*/)", "") : registry + "/" + repository;
    }

    @Override
    public String toString() {
        return name() + (digest.isEmpty() ? ":" + tag : "@" + digest);
    }
}
