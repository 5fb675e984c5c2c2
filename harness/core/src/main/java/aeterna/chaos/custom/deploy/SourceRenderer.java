package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.RemoteManifests;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.manifest.gitops.Checkout;
import aeterna.chaos.manifest.gitops.GitOps;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stackfile.DeploySpec;
import aeterna.chaos.stackfile.DeployStep;
import aeterna.chaos.stackfile.DeployStep.ApplyStep;
import aeterna.chaos.stackfile.DeployStep.CommandStep;
import aeterna.chaos.stackfile.ManifestSource;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.stackfile.TestChanges;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads, downloads or renders everything under a {@code deploy} key. It runs no set-up command.
 *
 * @param stack the stack's name, which is the default name of a release
 * @param namespace the stack's namespace
 */
record SourceRenderer(String stack, String namespace, Programs programs, RemoteManifests remote) {
    private static final String UNDEPLOYABLE = "has sources that cannot be deployed";

    CustomManifests render(DeploySpec deploy) {
        if (!deploy.ordered() && deploy.steps().get(0) instanceof ApplyStep only) {
            var read = only.source().orElseThrow().withAllHooks(programs, stack, namespace, List.of());
            var source = new RenderedSource(only, programs, stack, namespace, read, false);
            var objects = source.objects();
            var all = new CustomManifests(objects);
            // Only an ordered installation waits for workloads in other namespaces, and for Argo CD's waves.
            if (all.in(namespace).controllers().containsAll(all.controllers())
                    && ArgoHooks.stages(objects).size() == 1) {
                return CustomManifests.ofSteps(List.of(source));
            }
        }
        return render(deploy.steps(), deploy.changes());
    }

    /** The entries as their sources have them, without omissions and test Secrets. */
    List<RenderedStep> unchanged(List<DeployStep> entries, TestChanges changes) {
        var errors = new ValidationErrors();
        var steps = new ArrayList<RenderedStep>();
        for (var entry : entries) {
            errors.attempt(() -> {
                if (entry instanceof ApplyStep apply) {
                    add(List.of(apply), steps);
                } else if (entry instanceof DeployStep.GitOpsStep gitOps) {
                    add(parts(gitOps, changes), steps);
                } else {
                    steps.add(SetupCommand.of((CommandStep) entry, programs));
                }
            });
        }
        errors.throwIfAny(entries.get(0).place().file(), UNDEPLOYABLE, StackFile.REFERENCE);
        return steps;
    }

    private CustomManifests render(List<DeployStep> entries, TestChanges changes) {
        var steps = unchanged(entries, changes);
        var errors = new ValidationErrors();
        requireMatches(changes, RenderedSource.among(steps), errors);
        steps.replaceAll(step -> step instanceof RenderedSource source ? source.changed(changes) : step);
        if (!changes.secrets().isEmpty()) {
            steps.add(0, secrets(changes.secrets()));
        }
        rejectDuplicates(RenderedSource.among(steps), errors);
        errors.throwIfAny(entries.get(0).place().file(), UNDEPLOYABLE, StackFile.REFERENCE);
        return CustomManifests.ofSteps(steps);
    }

    /** Renders the parts of one entry. */
    private void add(List<ApplyStep> parts, List<RenderedStep> steps) {
        var known = new ArrayList<String>();
        for (var part : parts) {
            var source = RenderedSource.of(part, stack, namespace, programs, remote, RenderedSource.among(steps));
            source.objects().stream()
                    .filter(object -> !HelmHooks.isHook(object) && !RenderedSource.isTask(object))
                    .map(KubeObjects::id)
                    .forEach(known::add);
            steps.add(source);
        }
        parts.get(0).waitFor().forEach((key, condition) -> {
            if (!known.contains(key)) {
                throw condition.problem(
                        "'waitFor' names " + key + ", which is not in this source or is a Job or a hook",
                        Nearest.remedy(key, known));
            }
        });
    }

    private List<ApplyStep> parts(DeployStep.GitOpsStep entry, TestChanges changes) {
        var secrets = new HashMap<String, Map<String, String>>();
        changes.secrets().forEach((name, entries) -> secrets.put(name, entries.textMap()));
        var parts = new GitOps(
                        new Checkout(entry.root(), entry.path()),
                        programs,
                        new GitOps.TestInputs(entry.variables(), secrets, false),
                        any -> true)
                .omitting(object -> TestChanges.isAmong(object, changes.omitted()))
                .parts(entry.place());
        if (parts.isEmpty()) {
            throw entry.place()
                    .problem(
                            entry.path() + " deploys nothing",
                            "Specify a HelmRelease, a Kustomization or an Application.");
        }
        var steps = new ArrayList<ApplyStep>();
        for (var part : parts) {
            var source = part.chart()
                    .map(chart -> new ManifestSource(
                            SourceFormat.HELM,
                            chart.path(),
                            chart.values(),
                            List.of(),
                            chart.remote(),
                            List.of(),
                            chart.options(),
                            part.place()));
            steps.add(new ApplyStep(
                    part.place(),
                    source,
                    part.namespace(),
                    part.chart().map(chart -> chart.release()),
                    entry.waitFor(),
                    part.chart().filter(chart -> chart.waits()).isPresent(),
                    entry.timeout(),
                    Optional.of(part)));
        }
        return steps;
    }

    private RenderedSource secrets(Map<String, Yaml> secrets) {
        var objects = new ArrayList<Yaml>();
        secrets.forEach((name, entries) -> {
            var secret = entries.parseGenerated(TestChanges.secret(name, namespace, entries.textMap()))
                    .get(0);
            objects.add(secret);
            if (!KubeObjects.namespace(secret).equals(namespace)) {
                objects.addAll(entries.parseGenerated(
                        ObjectId.ofNamespace(KubeObjects.namespace(secret)).manifest()));
            }
        });
        var step = new ApplyStep(objects.get(0).parseGenerated("test Secrets").get(0), Optional.empty());
        return new RenderedSource(step, programs, stack, namespace, objects, true);
    }

    private static void requireMatches(TestChanges changes, List<RenderedSource> sources, ValidationErrors errors) {
        var names = RenderedSource.objectsOf(sources).stream()
                .flatMap(object -> Stream.of(KubeObjects.kind(object), KubeObjects.id(object)))
                .distinct()
                .toList();
        for (var omitted : changes.omit()) {
            if (!names.contains(omitted.text())) {
                errors.add(
                        omitted,
                        "'omit' names " + omitted.text() + ", which the manifests lack",
                        Nearest.remedy(omitted.text(), names));
            }
            sources.stream()
                    .filter(RenderedSource::isChart)
                    .flatMap(chart -> chart.objects().stream())
                    .filter(object -> (HelmHooks.isHook(object) || object.is("CustomResourceDefinition", "kind"))
                            && TestChanges.isAmong(object, List.of(omitted.text())))
                    .forEach(object -> errors.add(
                            omitted,
                            "Helm cannot omit " + KubeObjects.title(object) + ", which is a hook or a CRD",
                            "Turn it off in the chart's values."));
        }
        var workloads = CustomManifests.ofSteps(List.copyOf(sources)).controllers();
        changes.leastReady().keySet().stream()
                .filter(name -> !workloads.contains(name))
                .forEach(name -> errors.add(
                        changes.readyPods().get(name),
                        "the stack's namespace has no Deployment or StatefulSet '" + name + "'",
                        Nearest.remedy(name, workloads)));
    }

    /** Each deployment would change such an object back and forth. */
    private static void rejectDuplicates(List<RenderedSource> sources, ValidationErrors errors) {
        var seen = new HashMap<ObjectId, Yaml>();
        for (var source : sources) {
            var conflict = source.objects().stream()
                    .filter(object -> !KubeObjects.isDefinition(object))
                    .filter(object -> seen.containsKey(source.id(object))
                            && !KubeObjects.areEqual(seen.get(source.id(object)), object))
                    .findFirst();
            conflict.ifPresent(object -> errors.add(
                    object,
                    KubeObjects.title(object) + " is also defined by an earlier source, at "
                            + seen.get(source.id(object)).place(),
                    "Keep one definition. If two charts collide, give one of them another 'release' or 'namespace'."));
            source.objects().forEach(object -> seen.putIfAbsent(source.id(object), object));
        }
    }
}
