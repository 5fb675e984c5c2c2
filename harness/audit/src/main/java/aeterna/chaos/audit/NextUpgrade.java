package aeterna.chaos.audit;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.NamespaceIndex;
import aeterna.chaos.manifest.gitops.SyncRules;
import aeterna.chaos.yaml.Yaml;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the next upgrade does to the objects of an input, as far as the objects themselves do not show it. */
public final class NextUpgrade {
    private final IdentityHashMap<Yaml, Yaml> renderings = new IdentityHashMap<>();
    private final Set<Yaml> recreated = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Whether the object may be a Secret with a generated password, or have an immutable field with a generated value. */
    public static boolean concerns(Yaml object) {
        return KubeObjects.kind(object).matches("Secret|Job|StatefulSet") || object.isTrue("immutable");
    }

    /** Adds a second rendering of a chart's objects. An object that it lacks is not updated, for example because its name is random. */
    public void addRendering(List<Yaml> objects, List<Yaml> again) {
        var byId = NamespaceIndex.of(again.stream(), KubeObjects::id);
        for (var object : objects) {
            byId.get(KubeObjects.id(object), object)
                    .findFirst()
                    .ifPresentOrElse(other -> renderings.put(object, other), () -> recreated.add(object));
        }
    }

    /** Adds the rules by which a controller updates the objects. It may replace one whose immutable field changes. */
    public void addRules(List<Yaml> objects, SyncRules rules) {
        objects.stream().filter(rules::forces).forEach(recreated::add);
    }

    /** The object in a second rendering of its chart. */
    public Optional<Yaml> rendering(Yaml object) {
        return Optional.ofNullable(renderings.get(object));
    }

    /** Whether the upgrade creates a new object, instead of changing this one. */
    public boolean recreates(Yaml object) {
        return recreated.contains(object);
    }
}
