package aeterna.chaos.aeterna.plan.checks;

import aeterna.chaos.audit.ProductCharts;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.input.ChartValues;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Models values that do not follow the layout of {@code helm create}: the pods of Aeterna, Qdrant, OPAL and
 * Dragonfly, and a CloudNativePG database. A setting keeps its position, so that a finding names its line.
 */
public final class KnownCharts implements ProductCharts {
    /** By the workload's name, as patches. */
    private static final Map<String, String> PODS = Map.of(
            "aeterna", """
            spec:
              template:
                spec:
                  containers:
                    - name: aeterna
                      image: "ghcr.io/kikokikok/aeterna:v0.8.0-rc.12"
                      env: [{name: PG_HOST, value: aeterna-postgres-rw}]
                      ports: [{name: http, containerPort: 8080}, {name: metrics, containerPort: 9090}]
                      resources: {requests: {cpu: 100m, memory: 256Mi}}
                      readinessProbe: {httpGet: {path: /health, port: http}, periodSeconds: 5, timeoutSeconds: 3}
            """,
            "qdrant", """
            spec:
              podManagementPolicy: Parallel
              template:
                spec:
                  containers:
                    - name: qdrant
                      image: "qdrant/qdrant:v1.19.0"
                      args: [--bootstrap]
                      ports: [{name: http, containerPort: 6333}, {name: p2p, containerPort: 6335}]
                      resources: {requests: {cpu: 50m, memory: 256Mi}}
                      readinessProbe: {httpGet: {path: /readyz, port: http}, periodSeconds: 5}
                      lifecycle: {preStop: {exec: {command: [sleep, "3"]}}}
                      volumeMounts: [{name: qdrant-storage, mountPath: /qdrant/storage}]
              volumeClaimTemplates: [{metadata: {name: qdrant-storage}, spec: {accessModes: [ReadWriteOnce]}}]
            """,
            "opal-server", """
            spec:
              selector: {matchLabels: {app.kubernetes.io/name: aeterna-opal-server}}
              template:
                metadata: {labels: {app.kubernetes.io/name: aeterna-opal-server}}
                spec:
                  containers:
                    - name: opal-server
                      image: "permitio/opal-server:0.8.0"
                      ports: [{name: http, containerPort: 7002}]
                      resources: {requests: {cpu: 50m, memory: 128Mi}}
                      readinessProbe: {httpGet: {path: /healthcheck, port: http}, periodSeconds: 5}
            """,
            "dragonfly", """
            spec:
              template:
                spec:
                  containers:
                    - name: dragonfly
                      image: "dragonflydb/dragonfly:v1.37.0"
                      ports: [{name: dragonfly, containerPort: 6379}]
                      resources: {requests: {cpu: 50m, memory: 128Mi}}
                      readinessProbe: {exec: {command: [/usr/local/bin/healthcheck.sh]}, periodSeconds: 5}
            """);

    @Override
    public List<Rule> rules() {
        return List.of(
                AeternaChartRules.STATIC_READINESS,
                AeternaChartRules.STARTUP_WITHOUT_DATABASE_WAIT,
                AeternaChartRules.UNUSED_HELM_VALUE);
    }

    @Override
    public List<Yaml> objects(Yaml values, List<Yaml> implied) {
        return Stream.concat(implied.stream(), others(values).stream())
                .map(KnownCharts::completed)
                .toList();
    }

    /** Adds the known pod settings to a workload, and leaves other objects unchanged. */
    private static Yaml completed(Yaml object) {
        return Optional.ofNullable(PODS.get(KubeObjects.displayName(object)))
                .filter(pods -> object.has("spec", "template"))
                .map(pods -> object.patched(object.parseGenerated(pods).get(0)))
                .orElse(object);
    }

    /** The objects that these charts create in addition to their workloads. */
    private static List<Yaml> others(Yaml values) {
        var made = new ArrayList<Yaml>();
        addDatabase(values, made);
        values.at("opal", "pdb").ifPresent(budget -> made.add(ChartValues.generated(budget, """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: opal-server}
            spec: {selector: {matchLabels: {app.kubernetes.io/name: aeterna-opal-server}}}
            """, "minAvailable")));
        values.at("dragonfly", "replicaCount").ifPresent(cache -> made.addAll(cache.parseGenerated("""
            apiVersion: v1
            kind: Service
            metadata: {name: dragonfly}
            spec: {selector: {app.kubernetes.io/name: dragonfly}, ports: [{port: 6379, targetPort: dragonfly}]}
            """)));
        values.at("aeterna", "replicaCount").ifPresent(api -> {
            made.addAll(api.parseGenerated("""
                apiVersion: batch/v1
                kind: Job
                metadata: {name: aeterna-migration}
                spec:
                  backoffLimit: 3
                  template:
                    metadata: {labels: {app.kubernetes.io/name: aeterna, app.kubernetes.io/component: migration}}
                    spec: {restartPolicy: OnFailure, containers: [{name: migration}]}
                """));
            var least = values.numberAt("autoscaling", "minReplicas").orElse(1);
            values.at("autoscaling")
                    .ifPresent(block -> made.add(ChartValues.generated(block, """
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: aeterna}
                spec:
                  minReplicas: %s
                  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: aeterna}
                """.formatted(least), "maxReplicas")));
        });
        return made;
    }

    private static void addDatabase(Yaml values, List<Yaml> made) {
        values.at("postgresql", "cloudnativepg")
                .filter(database -> database.isMapping() && !database.isFalse("enabled"))
                .ifPresent(database -> {
                    made.add(database.parseGenerated("""
                        apiVersion: postgresql.cnpg.io/v1
                        kind: Cluster
                        metadata: {name: aeterna-postgres}
                        spec: {enabled: true}
                        """)
                            .get(0)
                            .patched(database.under("spec"))
                            .patched(Yaml.parse("values", "{spec: {enabled: null}}")));
                    database.at("backup").ifPresent(backup -> made.add(ChartValues.generated(backup, """
                        apiVersion: postgresql.cnpg.io/v1
                        kind: ScheduledBackup
                        metadata: {name: aeterna-postgres}
                        spec: {cluster: {name: aeterna-postgres}}
                        """, "schedule")));
                });
    }
}
