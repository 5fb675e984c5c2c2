package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/**
 * How Flux or Argo CD updates and deletes objects. Their annotations also count in manifests that the user has rendered.
 *
 * @param owners the Kustomizations, Applications and HelmReleases that lead to the objects, the outermost first
 */
public record SyncRules(List<Yaml> owners) {
    public static final SyncRules NONE = new SyncRules(List.of());

    /** No tool deletes these unless it is told to, and a rollback could not bring their contents back. */
    private static final Set<String> KEPT_BY_PIPELINES =
            Set.of("PersistentVolumeClaim", "PersistentVolume", "Namespace", "CustomResourceDefinition");

    /** How an existing object is updated. */
    public enum UpdateMethod {
        SKIP,
        /** As {@code kubectl apply}. */
        CLIENT_SIDE,
        /** As {@code kubectl apply --server-side}, which keeps defaulted fields. */
        SERVER_SIDE,
        /** As {@code kubectl replace}. */
        REPLACE
    }

    /** When an object is deleted that the next version lacks. */
    public enum Pruning {
        NEVER,
        /** Before the other objects are applied, because its owner is deleted. */
        FIRST,
        /** Before Argo CD applies a wave. */
        IN_A_WAVE,
        /** Right after Flux has applied the owner's objects. */
        AFTER_APPLY,
        /** When Argo CD's last wave is healthy. */
        AFTER_WAVES,
        /** When the whole version is ready, as a careful pipeline does. */
        WHEN_READY
    }

    public SyncRules {
        owners = List.copyOf(owners);
    }

    private Optional<Yaml> owner() {
        return owners.stream().reduce((outer, inner) -> inner);
    }

    /** Whether both have the same innermost owner, possibly in different versions. */
    public boolean hasOwnerOf(SyncRules other) {
        return owner().isPresent()
                && owner().map(SyncRules::key).equals(other.owner().map(SyncRules::key));
    }

    private static String key(Yaml owner) {
        return KubeObjects.namespace(owner) + "/" + KubeObjects.id(owner);
    }

    /** The method for an object, which may have changed since its previous version. */
    public UpdateMethod method(Yaml object, boolean changed) {
        if (isIgnoredByFlux(object)
                || hasFlux(object, "ssa", "IfNotPresent")
                || (!changed && hasOption(object, "ApplyOutOfSyncOnly=true"))) {
            return UpdateMethod.SKIP;
        }
        if (hasOption(object, "Replace=true")) {
            return UpdateMethod.REPLACE;
        }
        return owner().filter(GitOps::isKustomization).isPresent() || hasOption(object, "ServerSideApply=true")
                ? UpdateMethod.SERVER_SIDE
                : UpdateMethod.CLIENT_SIDE;
    }

    /**
     * Whether the object is deleted and created again: always with {@link UpdateMethod#REPLACE}, and otherwise if its update is invalid.
     * Argo CD reads {@code Force=true} only from the object, and never replaces a namespace or a CRD by force.
     */
    public boolean forces(Yaml object) {
        return owner().filter(owner -> owner.isTrue("spec", "force")).isPresent()
                || hasFlux(object, "force", "enabled")
                || (ownOptions(object).contains("Force=true") && !KubeObjects.isDefinition(object));
    }

    /** The JSON pointers of the fields that keep their live values in an update. A jq expression counts only if it is a plain path. */
    public List<String> ignoredFields(Yaml object) {
        if (!hasOption(object, "RespectIgnoreDifferences=true")) {
            return List.of();
        }
        return owner().stream()
                .flatMap(owner -> owner.listAt("spec", "ignoreDifferences").stream())
                .filter(rule -> matches(rule, "group", "", KubeObjects.group(object))
                        && matches(rule, "kind", "", KubeObjects.kind(object))
                        && matches(rule, "name", "*", KubeObjects.name(object))
                        && matches(rule, "namespace", "*", KubeObjects.namespace(object)))
                .flatMap(rule -> Stream.concat(
                        rule.textListAt("jsonPointers").stream().filter(pointer -> pointer.startsWith("/")),
                        rule.textListAt("jqPathExpressions").stream()
                                .filter(path -> path.matches("(\\.\\w+)+"))
                                .map(path -> path.replace('.', '/'))))
                .toList();
    }

    private static boolean matches(Yaml rule, String key, String otherwise, String value) {
        return FilenameUtils.wildcardMatch(value, rule.textAt(key).orElse(otherwise));
    }

    /** When an object is deleted. The settings of the next version decide, if that still has the owner. */
    public Pruning pruning(Yaml object, List<SyncRules> next) {
        if (owners.isEmpty()) {
            var kept = KEPT_BY_PIPELINES.contains(KubeObjects.kind(object))
                    || isKeptByFlux(object)
                    || hasOption(object, "Prune=false");
            return kept ? Pruning.NEVER : Pruning.WHEN_READY;
        }
        var owner = owner().orElseThrow();
        var successor = next.stream()
                .flatMap(rules -> rules.owners.stream())
                .filter(other -> key(other).equals(key(owner)))
                .findFirst();
        if (successor.isPresent()) {
            return prunedBy(successor.get(), object);
        }
        var deleted = new SyncRules(owners.subList(0, owners.size() - 1)).pruning(owner, next) != Pruning.NEVER;
        return deleted && isDeletedWith(owner, object) ? Pruning.FIRST : Pruning.NEVER;
    }

    /** The same for the release of a chart. */
    public Pruning uninstalling(List<SyncRules> next) {
        return owner().map(owner -> pruning(owner, next)).orElse(Pruning.WHEN_READY);
    }

    private Pruning prunedBy(Yaml owner, Yaml object) {
        if (GitOps.isKustomization(owner)) {
            return owner.isTrue("spec", "prune") && !isKeptByFlux(object) ? Pruning.AFTER_APPLY : Pruning.NEVER;
        }
        if (!GitOps.isApplication(owner)) {
            // A HelmRelease with another release name or namespace.
            return Pruning.FIRST;
        }
        var rules = new SyncRules(List.of(owner));
        if (isKeptByArgo(object) || rules.hasOption(object, "Prune=false")) {
            return Pruning.NEVER;
        }
        var automated = owner.at("spec", "syncPolicy", "automated")
                .filter(settings -> settings.isMapping() && !settings.isFalse("enabled"));
        if (automated.isEmpty()) {
            // In a manual synchronization, the user decides what is pruned.
            return NONE.pruning(object, List.of());
        }
        if (!automated.get().isTrue("prune")) {
            return Pruning.NEVER;
        }
        return rules.hasOption(object, "PruneLast=true") ? Pruning.AFTER_WAVES : Pruning.IN_A_WAVE;
    }

    private boolean isDeletedWith(Yaml owner, Yaml object) {
        if (GitOps.isKustomization(owner)) {
            var policy = owner.textAt("spec", "deletionPolicy").orElse("MirrorPrune");
            return !isKeptByFlux(object)
                    && (policy.equals("MirrorPrune") ? owner.isTrue("spec", "prune") : !policy.equals("Orphan"));
        }
        return !GitOps.isApplication(owner)
                || (owner.textListAt("metadata", "finalizers").stream()
                                .anyMatch(name -> name.startsWith("resources-finalizer.argocd.argoproj.io"))
                        && !isKeptByArgo(object)
                        && !hasOption(object, "Delete=false"));
    }

    /** Argo CD tracks neither hooks nor the namespace that it creates itself. */
    private boolean isKeptByArgo(Yaml object) {
        var created = owner().filter(owner -> owner.has("spec", "syncPolicy", "managedNamespaceMetadata"))
                .flatMap(owner -> owner.textAt("spec", "destination", "namespace"));
        return ArgoHooks.isHook(object)
                || (created.equals(Optional.of(KubeObjects.name(object))) && object.is("Namespace", "kind"));
    }

    private static boolean isKeptByFlux(Yaml object) {
        return hasFlux(object, "prune", "disabled") || isIgnoredByFlux(object);
    }

    private static boolean isIgnoredByFlux(Yaml object) {
        return hasFlux(object, "reconcile", "disabled") || hasFlux(object, "ssa", "Ignore");
    }

    private static boolean hasFlux(Yaml object, String name, String value) {
        return Stream.of("labels", "annotations")
                .flatMap(kind -> object.textAt("metadata", kind, "kustomize.toolkit.fluxcd.io/" + name).stream())
                .anyMatch(value::equalsIgnoreCase);
    }

    /** An object's sync option takes precedence over that of its Application. */
    private boolean hasOption(Yaml object, String option) {
        var name = option.substring(0, option.indexOf('=') + 1);
        var inherited =
                owner().stream().flatMap(owner -> owner.textListAt("spec", "syncPolicy", "syncOptions").stream());
        return Stream.concat(ownOptions(object).stream(), inherited)
                .filter(one -> one.startsWith(name))
                .findFirst()
                .equals(Optional.of(option));
    }

    private static List<String> ownOptions(Yaml object) {
        return HelmHooks.words(object, "argocd.argoproj.io/sync-options");
    }
}
