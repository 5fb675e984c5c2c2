package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.fault.change.ExpiringJobs;
import aeterna.chaos.fault.change.ObjectUpdate;
import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.gitops.SyncRules.UpdateMethod;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;

/** Applies a source that is no chart over the previous version. */
record SourceSync(
        ChangeWaits waits, DeployedVersion previous, DeployedVersion next, RenderedSource source, StaleObjects stale) {
    private Cluster cluster() {
        return waits.cluster();
    }

    /** @param event {@code upgrade} or {@code rollback}, which selects the Helm hooks */
    void applyWithHooks(String event) {
        definitions();
        hooks("pre-" + event);
        resources();
        hooks("post-" + event);
    }

    void apply() {
        definitions();
        resources();
    }

    private void definitions() {
        source.definitions().stream()
                .filter(object -> !source.id(object).equals(ObjectId.ofNamespace(next.namespace())))
                .forEach(this::write);
        waits.until(source.place(), new SourceReadiness(cluster(), source)::definitions);
    }

    private void hooks(String event) {
        var hooks = HelmHooks.of(event, source.upgradeHooks());
        for (var hook : hooks) {
            recreate(hook);
            if (RenderedSource.isTask(hook)) {
                await(hook);
            }
        }
        // Only now, because a later hook may use an earlier one, such as a ServiceAccount.
        hooks.stream()
                .filter(HelmHooks::isDeletedAfterSuccess)
                .map(source::id)
                .forEach(cluster().objects()::delete);
    }

    private void resources() {
        var resources = source.resources().stream()
                .filter(object -> !HelmHooks.isAnyHook(object))
                .toList();
        var applied = new ArrayList<Yaml>();
        for (var stage : ArgoHooks.stages(resources)) {
            waits.untilReady(source.with(applied));
            stale.beforeStage(source, ArgoHooks.stage(stage.get(0)));
            ExpiringJobs.delete(
                    cluster().objects(), stage.stream().map(source::id).toList());
            stage.forEach(this::write);
            applied.addAll(stage);
            if (applied.size() == resources.size()) {
                stale.afterApply(source);
            }
            stage.stream().filter(source::awaits).forEach(this::await);
        }
        stale.afterWaves(source, () -> waits.untilReady(source.with(applied)));
    }

    /** Without force, a finished Job stays, and a changed one is refused. */
    private void write(Yaml object) {
        var id = source.id(object);
        var manifest = next.prepared(source, object);
        var changed = previous.prepared(id)
                .filter(earlier -> KubeObjects.areEqual(earlier, manifest))
                .isEmpty();
        var method = source.rules().method(object, changed);
        if (ArgoHooks.isHook(object) && RenderedSource.isTask(object)) {
            recreate(object);
        } else if (method != UpdateMethod.SKIP || cluster().objects().read(id).isEmpty()) {
            write(object, method);
        }
    }

    private void write(Yaml object, UpdateMethod method) {
        var update = update(object).keeping(source.rules().ignoredFields(next.prepared(source, object)));
        var forces = source.rules().forces(object);
        if (forces && method == UpdateMethod.REPLACE) {
            recreate(object);
            return;
        }
        try {
            switch (method) {
                case REPLACE -> update.replace();
                case SERVER_SIDE -> update.applyServerSide();
                default -> update.apply();
            }
        } catch (Problem refused) {
            if (!forces || !update.isInvalid()) {
                throw refused;
            }
            recreate(object);
        }
    }

    private void recreate(Yaml object) {
        var id = source.id(object);
        cluster().objects().delete(id);
        waits.until(object, () -> cluster().objects().read(id).map(live -> id + ": being deleted"));
        update(object).apply();
    }

    private ObjectUpdate update(Yaml object) {
        return new ObjectUpdate(cluster(), source.id(object), next.prepared(source, object));
    }

    private void await(Yaml task) {
        waits.within(task, ChangeWaits.limit(source)).until(new RunningTask(cluster(), task, source.id(task))::pending);
    }
}
