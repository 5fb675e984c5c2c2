package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.util.List;

/** Refuses the fields that are neither followed nor harmless, which includes those that a later controller adds. */
final class ControllerFields {
    /** By parent: the fields that are followed, and after the bar those that change no installed object. */
    private static final Yaml ACCEPTED = Yaml.parse("fields", """
        HelmRelease: chart chartRef dependsOn install releaseName targetNamespace upgrade values valuesFrom
          | driftDetection healthCheckExprs interval kubeConfig maxHistory persistentClient postRenderStrategy rollback
          serviceAccountName storageNamespace suspend test timeout uninstall waitStrategy
        chart: spec | metadata
        spec: chart ignoreMissingValuesFiles sourceRef valuesFiles version | interval reconcileStrategy verify
        install: crds disableHooks disableOpenAPIValidation disableSchemaValidation disableWait skipCRDs
          | createNamespace disableTakeOwnership disableWaitForJobs remediation replace serverSideApply strategy timeout
        upgrade: chartNameChangeStrategy crds disableHooks disableOpenAPIValidation disableSchemaValidation disableTakeOwnership
          disableWait disableWaitForJobs force preserveValues | cleanupOnFail remediation serverSideApply strategy timeout
        valuesFrom: kind literal name optional targetPath valuesKey
        Kustomization: buildMetadata commonMetadata components deletionPolicy dependsOn force ignoreMissingComponents images
          namePrefix nameSuffix patches path postBuild prune targetNamespace | decryption healthCheckExprs healthChecks ignore interval
          kubeConfig retryInterval serviceAccountName sourceRef suspend timeout validation wait
        postBuild: substitute substituteFrom substituteStrategy
        Application: destination ignoreDifferences source sources syncPolicy | info project revisionHistoryLimit
        source: &source chart directory helm kustomize path ref repoURL targetRevision | name tagPrefix
        sources: *source
        directory: exclude include recurse
        helm: apiVersions ignoreMissingValueFiles kubeVersion namespace parameters releaseName skipCrds
          skipSchemaValidation valueFiles values valuesObject | passCredentials skipTests version
        kustomize: apiVersions commonAnnotations commonLabels components ignoreMissingComponents images
          kubeVersion namePrefix nameSuffix namespace patches replicas
          | forceCommonAnnotations forceCommonLabels version
        syncPolicy: automated managedNamespaceMetadata syncOptions | retry
        HelmChart: chart forceConflicts plainHTTP repo set takeOwnership targetNamespace values valuesContent version | authPassCredentials
          authSecret backOffLimit bootstrap createNamespace dockerRegistrySecret driver failurePolicy helmVersion
          insecureSkipTLSVerify jobImage podSecurityContext repoCA repoCAConfigMap securityContext serverSide timeout
        """);

    private ControllerFields() {}

    /** @param parent the name of the field that has this value, or the owner's kind for its {@code spec} */
    static void check(Yaml owner, String parent, Yaml value) {
        if (value.isList()) {
            value.list().forEach(item -> check(owner, parent, item));
        } else if (value.isMapping() && ACCEPTED.has(parent)) {
            value.map().forEach((key, inner) -> {
                if (List.of(ACCEPTED.get(parent).text().split(" ", -1)).contains(key)) {
                    check(owner, key, inner);
                } else if (isSet(key, inner)) {
                    throw refusal(owner, value.key(key), "'" + key + "'");
                }
            });
        }
    }

    /** With {@code plugin: {}}, Argo CD selects a plugin by itself. */
    private static boolean isSet(String key, Yaml value) {
        var blank = value.document().strip().matches("\\[]|\\{}") && !key.equals("plugin");
        return !blank && !value.isEmpty() && !value.isFalse();
    }

    static Problem refusal(Yaml owner, Yaml place, String what) {
        return place.problem(
                what + " of " + KubeObjects.title(owner) + " is not supported",
                "Render its manifests yourself, and specify that file.");
    }
}
