package aeterna.chaos.own;

import aeterna.chaos.yaml.Yaml;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Reads the hook annotations of rendered objects as {@code helm install} does. */
final class HelmHooks {
    static final String PRE_INSTALL = "pre-install";
    static final String POST_INSTALL = "post-install";

    private HelmHooks() {}

    static boolean isHook(Yaml object) {
        var events = words(object, "helm.sh/hook");
        return events.contains(PRE_INSTALL) || events.contains(POST_INSTALL);
    }

    /** The hooks of an event, by weight and then by name. */
    static List<Yaml> of(String event, List<Yaml> objects) {
        return objects.stream()
                .filter(object -> words(object, "helm.sh/hook").contains(event))
                .sorted(Comparator.comparingLong(HelmHooks::weight).thenComparing(OwnManifests::name))
                .toList();
    }

    static boolean isDeletedAfterSuccess(Yaml hook) {
        return words(hook, "helm.sh/hook-delete-policy").contains("hook-succeeded");
    }

    /** Helm takes an invalid weight for zero. */
    private static long weight(Yaml hook) {
        return hook.textAt("metadata", "annotations", "helm.sh/hook-weight")
                .filter(weight -> weight.matches("[+-]?\\d{1,18}"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    private static List<String> words(Yaml object, String annotation) {
        return object.textAt("metadata", "annotations", annotation).stream()
                .flatMap(text -> Stream.of(text.split(",")))
                .map(String::strip)
                .toList();
    }
}
