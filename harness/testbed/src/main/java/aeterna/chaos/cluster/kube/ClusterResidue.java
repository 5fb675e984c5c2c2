package aeterna.chaos.cluster.kube;

import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Residue;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds fault residue in the Kubernetes API. */
record ClusterResidue(KubernetesClient client) {
    List<Residue> of(Topology topology) {
        var residues = new ArrayList<Residue>();
        for (var node : client.nodes().list().getItems()) {
            var name = node.getMetadata().getName();
            if (Boolean.TRUE.equals(node.getSpec().getUnschedulable())) {
                residues.add(new Residue(Residue.Kind.CORDON, name, "takes no new pods"));
            }
            unexpectedTaints(node, topology)
                    .forEach(taint -> residues.add(new Residue(Residue.Kind.TAINT, name, taint)));
        }
        marked().forEach(object -> residues.add(new Residue(Residue.Kind.OBJECT, Residue.CLUSTER, named(object))));
        return residues;
    }

    /** Skips the cordon's taint, which is reported separately. */
    private static Set<String> unexpectedTaints(Node node, Topology topology) {
        var foreign = new TreeSet<String>();
        for (var taint : Objects.requireNonNullElse(node.getSpec().getTaints(), List.<Taint>of())) {
            var text =
                    taint.getKey() + "=" + Objects.requireNonNullElse(taint.getValue(), "") + ":" + taint.getEffect();
            if (!taint.getKey().equals("node.kubernetes.io/unschedulable")) {
                foreign.add(text);
            }
        }
        topology.nodes().stream()
                .filter(known -> known.name().equals(node.getMetadata().getName()))
                .forEach(known -> foreign.removeAll(known.taints()));
        return foreign;
    }

    private Stream<? extends HasMetadata> marked() {
        return Stream.of(
                        client.network().v1().networkPolicies().inAnyNamespace(),
                        client.pods().inAnyNamespace(),
                        client.configMaps().inAnyNamespace(),
                        client.secrets().inAnyNamespace(),
                        client.services().inAnyNamespace(),
                        client.persistentVolumeClaims().inAnyNamespace(),
                        client.nodes())
                .flatMap(objects -> objects.withLabel(Mark.LABEL).list().getItems().stream());
    }

    private static String named(HasMetadata object) {
        var metadata = object.getMetadata();
        return object.getKind() + " "
                + (metadata.getNamespace() == null ? "" : metadata.getNamespace() + "/")
                + metadata.getName() + ", of " + metadata.getLabels().get(Mark.LABEL);
    }
}
