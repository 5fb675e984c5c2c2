package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.ArgoHooks.SyncStage;
import aeterna.chaos.manifest.gitops.SyncRules;
import aeterna.chaos.manifest.gitops.SyncRules.Pruning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The objects and Helm releases that only the previous version has. Each is deleted when its own tool would delete it. */
final class StaleObjects {
    private final List<Stale> left = new ArrayList<>();
    private final DeployedVersion next;

    private record Stale(SyncRules rules, Pruning pruning, SyncStage stage, Runnable deletion) {}

    StaleObjects(Testbed testbed, DeployedVersion previous, DeployedVersion next) {
        this.next = next;
        var rules = next.sources().map(RenderedSource::rules).toList();
        var wanted = next.ids().toList();
        previous.charts()
                .filter(chart -> next.sameRelease(chart).isEmpty())
                .forEach(chart -> left.add(new Stale(
                        chart.rules(),
                        chart.rules().uninstalling(rules),
                        SyncStage.AFTER_WAVES,
                        chart.on(testbed, ChangeWaits.limit(chart))::uninstall)));
        for (var source : previous.sources().filter(source -> !source.isChart()).toList()) {
            var objects = source.objects().stream()
                    .filter(object -> wanted.stream().noneMatch(source.id(object)::isSameAs))
                    .toList();
            // Argo CD prunes in the reverse order of the waves that have something to prune.
            var waves = objects.stream()
                    .filter(object -> !ArgoHooks.isHook(object))
                    .map(ArgoHooks::stage)
                    .distinct()
                    .sorted()
                    .toList();
            for (var object : objects) {
                var pruning = source.rules().pruning(object, rules);
                var stage = pruning == Pruning.IN_A_WAVE
                        ? waves.get(waves.size() - 1 - waves.indexOf(ArgoHooks.stage(object)))
                        : SyncStage.AFTER_WAVES;
                left.add(new Stale(
                        source.rules(),
                        pruning,
                        stage,
                        () -> testbed.cluster().objects().delete(source.id(object))));
            }
        }
        left.removeIf(stale -> stale.pruning() == Pruning.NEVER);
    }

    /** A controller deletes what belongs to a deleted owner at once, while the other owners still reconcile. */
    void before(RenderedSource source) {
        if (source.step().part().isPresent()) {
            delete(stale -> stale.pruning() == Pruning.FIRST);
        }
    }

    void beforeStage(RenderedSource source, SyncStage stage) {
        delete(ofArgo(source).and(stale -> stale.stage().compareTo(stage) <= 0));
    }

    void afterApply(RenderedSource source) {
        if (isLastOfOwner(source)) {
            delete(stale ->
                    stale.pruning() == Pruning.AFTER_APPLY && stale.rules().hasOwnerOf(source.rules()));
        }
    }

    /** @param untilHealthy waits for the source's last wave */
    void afterWaves(RenderedSource source, Runnable untilHealthy) {
        if (isLastOfOwner(source) && left.stream().anyMatch(ofArgo(source))) {
            untilHealthy.run();
            delete(ofArgo(source));
        }
    }

    void whenReady() {
        delete(stale -> true);
    }

    private static Predicate<Stale> ofArgo(RenderedSource source) {
        return stale -> (stale.pruning() == Pruning.IN_A_WAVE || stale.pruning() == Pruning.AFTER_WAVES)
                && stale.rules().hasOwnerOf(source.rules());
    }

    private boolean isLastOfOwner(RenderedSource source) {
        return next.sources()
                .filter(other -> other.rules().hasOwnerOf(source.rules()))
                .reduce((earlier, later) -> later)
                .equals(Optional.of(source));
    }

    private void delete(Predicate<Stale> due) {
        left.stream().filter(due).forEach(stale -> stale.deletion().run());
        left.removeIf(due);
    }
}
