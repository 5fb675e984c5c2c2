package aeterna.chaos.stack.adapt;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.YamlText;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * A MutatingAdmissionPolicy with its binding. It runs inside the API server, so no fault can stop it.
 *
 * @param rule the resources that it matches, in flow style
 * @param mutation the change to them, in flow style
 */
record MutatingPolicy(String name, String rule, String mutation) {
    static final String CPUS = "512";
    static final String MEMORY = "4Ti";

    /**
     * Raises what each node reports as allocatable. The scheduler and the kubelet's admission both read the Node object. Lowering the
     * pods' requests instead would change their QoS class, their quota usage and the utilization that autoscalers see.
     */
    static MutatingPolicy allocatable() {
        return new MutatingPolicy(
                "aeterna-chaos-allocatable",
                "{apiGroups: [''], apiVersions: [v1], operations: [UPDATE], resources: [nodes/status]}",
                """
                {patchType: JSONPatch, jsonPatch: {expression: "[
                  JSONPatch{op: 'add', path: '/status/allocatable/cpu', value: '%1$s'},
                  JSONPatch{op: 'add', path: '/status/allocatable/memory', value: '%2$s'},
                  JSONPatch{op: 'add', path: '/status/allocatable/ephemeral-storage', value: '%2$s'}]"}}
                """.formatted(CPUS, MEMORY));
    }

    /** Gives these StorageClasses the settings of the testbed's default class. */
    static MutatingPolicy localVolumes(Collection<String> classes) {
        return new MutatingPolicy(
                "aeterna-chaos-local-volumes",
                "{apiGroups: [storage.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE],"
                        + " resources: [storageclasses], resourceNames: "
                        + classes.stream().map(YamlText::of).collect(Collectors.joining(", ", "[", "]}")),
                """
                {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{
                  metadata: Object.metadata{annotations: {'defaultVolumeType': 'local'}},
                  provisioner: 'rancher.io/local-path',
                  volumeBindingMode: 'WaitForFirstConsumer'}"}}
                """);
    }

    /**
     * Sends the ReadWriteMany claims of these classes to the shared provisioner. The annotation overrides {@code storageClassName}, which
     * is immutable and must stay as the manifests have it.
     *
     * @param probe an invalid volume mode that the policy corrects, to show that it is loaded
     */
    static MutatingPolicy sharedVolumes(Collection<String> classes, String probe) {
        return new MutatingPolicy(
                "aeterna-chaos-shared-volumes",
                "{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [persistentvolumeclaims]}",
                """
                {patchType: ApplyConfiguration, applyConfiguration: {expression: "
                  object.spec.volumeMode == '%s' ? Object{spec: Object.spec{volumeMode: 'Filesystem'}}
                  : 'ReadWriteMany' in object.spec.?accessModes.orValue([]) && !has(object.spec.volumeName)
                    && object.spec.?storageClassName.orValue('') in ['%s']
                  ? Object{metadata: Object.metadata{annotations: {'volume.beta.kubernetes.io/storage-class': 'aeterna-chaos-shared'}}}
                  : Object{}"}}
                """.formatted(probe, String.join("', '", classes)));
    }

    void apply(Cluster cluster) {
        if (cluster.dryRunErrors(manifest()).stream()
                .anyMatch(refusal -> refusal.field().equals("kind"))) {
            throw new Problem(
                    "this testbed was created by an earlier version, and cannot be adapted to the manifests",
                    "Remove it with `./chaos down`, and run the command again.");
        }
        cluster.apply(manifest());
    }

    void delete(Cluster cluster) {
        cluster.delete(manifest());
    }

    private String manifest() {
        return """
            apiVersion: admissionregistration.k8s.io/v1beta1
            kind: MutatingAdmissionPolicy
            metadata: {name: %1$s}
            spec:
              failurePolicy: Fail
              reinvocationPolicy: Never
              matchConstraints: {resourceRules: [%2$s]}
              mutations: [%3$s]
            ---
            apiVersion: admissionregistration.k8s.io/v1beta1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: %1$s}
            spec: {policyName: %1$s}
            """.formatted(name, rule, mutation.replace('\n', ' '));
    }
}
