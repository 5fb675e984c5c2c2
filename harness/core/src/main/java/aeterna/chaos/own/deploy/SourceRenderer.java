package aeterna.chaos.own.deploy;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.RemoteManifests;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stackfile.DeploySpec;
import aeterna.chaos.stackfile.DeployStep;
import aeterna.chaos.stackfile.DeployStep.ApplyStep;
import aeterna.chaos.stackfile.DeployStep.CommandStep;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads, downloads or renders everything under a {@code deploy} key. It runs no set-up command.
 *
 * @param stack the stack's name, which is the default name of a release
 * @param namespace the stack's namespace
 */
record SourceRenderer(String stack, String namespace, Programs programs, RemoteManifests remote) {
    CustomManifests render(DeploySpec deploy) {
        if (!deploy.ordered() && deploy.steps().get(0) instanceof ApplyStep only) {
            var objects = only.source().orElseThrow().objects(programs, stack, namespace, List.of());
            var all = new CustomManifests(objects);
            // Only an ordered installation waits for workloads in other namespaces.
            if (all.in(namespace).controllers().containsAll(all.controllers())) {
                return new CustomManifests(
                        objects,
                        List.of(new RenderedSource(only, programs, stack, namespace, objects, false)),
                        Map.of());
            }
        }
        return render(deploy.steps());
    }

    private CustomManifests render(List<DeployStep> entries) {
        var objections = new ValidationErrors();
        var steps = new ArrayList<RenderedStep>();
        for (var entry : entries) {
            objections.attempt(() -> steps.add(
                    entry instanceof ApplyStep apply
                            ? RenderedSource.of(apply, stack, namespace, programs, remote, RenderedSource.among(steps))
                            : new SetupCommand((CommandStep) entry, programs)));
        }
        var sources = RenderedSource.among(steps);
        rejectDuplicates(sources, objections);
        objections.raise(entries.get(0).place().file(), "has sources that cannot be deployed", StackFile.REFERENCE);
        return new CustomManifests(
                sources.stream().flatMap(source -> source.objects().stream()).toList(), steps, Map.of());
    }

    /** Each deployment would change such an object back and forth. */
    private static void rejectDuplicates(List<RenderedSource> sources, ValidationErrors objections) {
        var seen = new HashMap<ObjectId, Yaml>();
        for (var source : sources) {
            var conflict = source.objects().stream()
                    .filter(object -> !KubeObjects.isDefinition(object))
                    .filter(object -> seen.containsKey(source.id(object))
                            && !seen.get(source.id(object)).document().equals(object.document()))
                    .findFirst();
            conflict.ifPresent(object -> objections.add(
                    object,
                    KubeObjects.title(object) + " is also defined by an earlier source, at "
                            + seen.get(source.id(object)).place(),
                    "Keep one definition. If two charts collide, give one of them another 'release' or 'namespace'."));
            source.objects().forEach(object -> seen.putIfAbsent(source.id(object), object));
        }
    }
}
