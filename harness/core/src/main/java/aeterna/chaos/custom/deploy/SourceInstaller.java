package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stack.StepWait;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Installs one source. If the source is ordered, waits until it is ready.
 *
 * @param task the prefix under which the inventory records this source's completed hooks and Jobs
 */
record SourceInstaller(
        OrderedInstallation stack, RenderedSource source, Inventory inventory, String task, StepWait waiting) {

    /** An operator may register its CRDs or create a Secret shortly after its pod is Ready. */
    private static final Duration CATCHING_UP = Duration.ofSeconds(15);

    private Cluster cluster() {
        return stack.settings().testbed().cluster();
    }

    void install() {
        source.createNamespace(cluster());
        if (source.isChart()) {
            preflight();
            var postRenderer = PostRenderer.invocation(stack.manifests().substitutes(), source);
            var installer = new ChartInstaller(stack.settings(), source, Optional.of(postRenderer), inventory, waiting);
            stack.releases().put(source.place(), installer.install());
        } else {
            applyManifests();
        }
    }

    private void applyManifests() {
        var namespace = stack.file().namespace();
        var readiness = new SourceReadiness(cluster(), source);
        source.definitions().stream()
                .filter(object -> !source.id(object).equals(ObjectId.ofNamespace(namespace)))
                .forEach(object -> apply(object, object.document()));
        waiting.until(readiness::definitions);
        preflight();
        // After the preflight, which explains a malformed object better.
        var texts = stack.texts();
        hooks(HelmHooks.PRE_INSTALL, texts);
        var jobs = new LinkedHashMap<String, RunningTask>();
        var applied = new ArrayList<Yaml>();
        for (var stage : ArgoHooks.stages(source.resources())) {
            waiting.until(() -> unfinished(jobs).or(new SourceReadiness(cluster(), source.with(applied))::resources));
            applied.addAll(stage);
            for (var object : stage) {
                var name = task + ":" + source.id(object).namespace() + "/" + KubeObjects.id(object);
                if (!source.awaits(object)) {
                    apply(object, texts.get(source.id(object)));
                } else if (!inventory.isDone(name)) {
                    jobs.put(name, start(object, texts));
                }
            }
        }
        // As `helm install` does without --wait: workloads may need what a post-install hook creates.
        hooks(HelmHooks.POST_INSTALL, texts);
        if (source.ordered()) {
            waiting.until(() -> unfinished(jobs).or(readiness::beforeNext));
        }
    }

    private void preflight() {
        var preflight = new DeploymentPreflight(
                cluster(),
                stack.file(),
                new CustomManifests(source.objects()),
                stack.manifests().substitutes());
        var first = stack.manifests().steps().get(0).equals(source);
        waiting.retrying(first ? Duration.ZERO : CATCHING_UP, () -> preflight.check(source::updates));
    }

    private void hooks(String event, Map<ObjectId, String> texts) {
        var hooks = source.hooks(event);
        if (hooks.isEmpty() || inventory.isDone(task + ":" + event)) {
            return;
        }
        for (var hook : hooks) {
            if (source.awaits(hook)) {
                waiting.until(start(hook, texts)::pending);
            } else {
                apply(hook, texts.get(source.id(hook)));
            }
        }
        // Only now, because a later hook may use an earlier one, such as a ServiceAccount.
        hooks.stream().filter(HelmHooks::isDeletedAfterSuccess).forEach(hook -> delete(source.id(hook)));
        inventory.done(task + ":" + event);
    }

    /** Polls every Job, so that a failure is not hidden behind a Job that is still running. */
    private Optional<String> unfinished(Map<String, RunningTask> jobs) {
        var first = Optional.<String>empty();
        for (var name : List.copyOf(jobs.keySet())) {
            var pending = jobs.get(name).pending();
            if (pending.isEmpty()) {
                inventory.done(name);
                jobs.remove(name);
            } else if (first.isEmpty()) {
                first = pending;
            }
        }
        return first;
    }

    /** A Job is immutable, and one from an earlier attempt has failed or was not seen to complete. */
    private RunningTask start(Yaml object, Map<ObjectId, String> texts) {
        delete(source.id(object));
        apply(object, texts.get(source.id(object)));
        return new RunningTask(cluster(), object, source.id(object));
    }

    private void delete(ObjectId id) {
        if (id.exists(cluster())) {
            cluster().delete(id.manifest());
            waiting.until(() -> Optional.of(id + ": being deleted").filter(still -> id.exists(cluster())));
        }
    }

    /** Retries while a webhook is starting. A rejection that will not change fails at once. */
    private void apply(Yaml object, String text) {
        waiting.until(() -> {
            try {
                cluster().apply(text);
                return Optional.empty();
            } catch (Problem refused) {
                if (!mayBeAcceptedLater(text)) {
                    throw object.problem(refused.getMessage(), "Fix the manifest.");
                }
                return Optional.of(refused.getMessage());
            }
        });
    }

    /** Without an order, an operator's resources can reach it while it is starting. An invalid field never becomes valid. */
    private boolean mayBeAcceptedLater(String text) {
        var starting = !source.ordered()
                && !stack.manifests().ofKind("CustomResourceDefinition").isEmpty();
        return cluster().dryRunErrors(text).stream()
                .allMatch(refusal -> starting
                        && (refusal.field().equals("kind") || refusal.said().contains("admission webhook")));
    }
}
