package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the hook annotations of rendered objects as {@code helm install} does. */
public final class HelmHooks {
    public static final String PRE_INSTALL = "pre-install";
    public static final String POST_INSTALL = "post-install";

    private HelmHooks() {}

    /** Whether {@code helm install} creates an object. {@code helm template} also prints tests, and upgrade and delete hooks. */
    public static boolean isInstalled(Yaml object) {
        return object.textAt("metadata", "annotations", "helm.sh/hook")
                .map(hooks -> hooks.contains("-install"))
                .orElse(true);
    }

    /** Whether {@code helm upgrade} or the rollback after it may create an object. */
    public static boolean isUpgraded(Yaml object) {
        return !isAnyHook(object)
                || words(object, "helm.sh/hook").stream().anyMatch(event -> event.matches(".*-(upgrade|rollback)"));
    }

    /** Whether a hook runs only in tests, before the installation or during the uninstallation. */
    public static boolean isOutsideService(Yaml object) {
        var events = words(object, "helm.sh/hook");
        return !events.isEmpty()
                && Set.of("test", "test-success", "test-failure", PRE_INSTALL, "pre-delete", "post-delete")
                        .containsAll(events);
    }

    /** Whether an object is a hook of any event. */
    public static boolean isAnyHook(Yaml object) {
        return !words(object, "helm.sh/hook").isEmpty();
    }

    /** Whether an object is an install hook. */
    public static boolean isHook(Yaml object) {
        var events = words(object, "helm.sh/hook");
        return events.contains(PRE_INSTALL) || events.contains(POST_INSTALL);
    }

    /** The hooks of an event, by weight and then by name. */
    public static List<Yaml> of(String event, List<Yaml> objects) {
        return objects.stream()
                .filter(object -> words(object, "helm.sh/hook").contains(event))
                .sorted(Comparator.comparingLong(HelmHooks::weight).thenComparing(KubeObjects::name))
                .toList();
    }

    /** Whether the delete policy includes {@code hook-succeeded}. */
    public static boolean isDeletedAfterSuccess(Yaml hook) {
        return words(hook, "helm.sh/hook-delete-policy").contains("hook-succeeded");
    }

    /** Helm takes an invalid weight for zero. */
    private static long weight(Yaml hook) {
        return hook.textAt("metadata", "annotations", "helm.sh/hook-weight")
                .filter(weight -> weight.matches("[+-]?\\d{1,18}"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    /** The comma-separated values of an annotation. */
    public static List<String> words(Yaml object, String annotation) {
        return object.textAt("metadata", "annotations", annotation).stream()
                .flatMap(text -> Stream.of(text.split(",", -1)))
                .map(String::strip)
                .toList();
    }

    /** The object as a tool sees it that knows no hooks. */
    public static Yaml asOrdinary(Yaml object) {
        return isAnyHook(object)
                ? object.patched(Yaml.parse("hook", "helm.sh/hook: null").under("metadata", "annotations"))
                : object;
    }
}
