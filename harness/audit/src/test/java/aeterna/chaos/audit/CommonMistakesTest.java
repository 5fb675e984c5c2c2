package aeterna.chaos.audit;

import static aeterna.chaos.audit.AuditCases.audit;
import static aeterna.chaos.audit.AuditCases.file;
import static aeterna.chaos.audit.AuditCases.findingsOf;
import static aeterna.chaos.audit.AuditCases.resource;
import static aeterna.chaos.audit.AuditCases.service;
import static aeterna.chaos.audit.AuditCases.severity;
import static aeterna.chaos.audit.AuditCases.workload;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes in probes, selectors and shutdowns, each beside its nearest harmless rival. */
class CommonMistakesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /actuator/health          | /ready  | web      | DB_HOST               | warning
        /api/q/health             | /ready  | web      | SPRING_DATASOURCE_URL | warning
        /actuator/health          | /ready  | web      | TZ                    | info
        /actuator/health/liveness | /ready  | web      | DB_HOST               | none
        /health                   | /health | web      | DB_HOST               | info
        /health                   | /health | web      | TZ                    | none
        /health                   | /ready  | web      | DB_HOST               | none
        /livez                    | /livez  | web      | DB_HOST               | none
        /health                   | /health | rabbitmq | RABBITMQ_HOST         | none
        """)
    void aLivenessProbeThatIncludesDependencies(
            String liveness, String readiness, String image, String variable, String expected) {
        var container = "image: '%s:1', env: [{name: %s, value: db}], livenessProbe: {httpGet: {path: %s}},"
                + " readinessProbe: {httpGet: {path: %s}}";
        assertThat(severity(
                        "liveness-asks-readiness",
                        workload("Deployment", "web", 2, container.formatted(image, variable, liveness, readiness))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "web, app.kubernetes.io/version: 1.4.0, warning warning",
        "web, chart: web-0.7.2, warning warning",
        "web, version: 3f9c2ab, warning warning",
        "web, version: v1, none",
        "web, chart: web, none",
        "web, protocol: 1.4.0, none",
        "web-1-4-0, version: 1.4.0, none"
    })
    void aVersionInASelector(String name, String label, String expected) {
        assertThat(severity("version-in-selector", labelled(name, label), selecting(label)))
                .isEqualTo(expected);
    }

    @Test
    void aServiceMayChooseBetweenTwoVersions() {
        assertThat(findingsOf(
                        "version-in-selector",
                        labelled("blue", "version: 1.4.0"),
                        labelled("green", "version: 1.5.0"),
                        selecting("version: 1.4.0")))
                .extracting(found -> found.issue().object())
                .doesNotContain("Service/web");
    }

    private static String labelled(String name, String label) {
        return resource(
                "apps/v1",
                "Deployment",
                name,
                "selector: {matchLabels: {app: web, " + label + "}}," + " template: {metadata: {labels: {app: web, "
                        + label + "}}, spec: {containers: [{name: c}]}}");
    }

    private static String selecting(String label) {
        return resource("v1", "Service", "web", "selector: {app: web, " + label + "}, ports: [{port: 80}]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
        sleep 90                         # error
        sleep 30s                        # error
        sleep 1m                         # error
        echo stop; /bin/sleep 90         # error
        sleep 90 && nginx -s quit        # error
        touch /run/shutdown; sleep 90    # warning
        /drain.sh&&sleep 90              # warning
        test -f /run/idle || sleep 90    # warning
        kill -INT 1; sleep 90            # none
        killall -INT pooler && sleep 120 # none
        nginx -s quit; sleep 90          # none
        sleep 5; kill 1; sleep 90        # none
        """)
    void aHookThatOutlastsTheGracePeriod(String script, String expected) {
        var container = "image: 'web:1', lifecycle: {preStop: {exec: {command: [/bin/sh, -c, '" + script + "']}}}";
        assertThat(severity("killed-while-leaving", workload("Deployment", "web", 2, container)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        args: [--graceful-timeout, '60']                                                 | warning
        args: [--graceful-timeout, '30']                                                 | none
        args: [--graceful-timeout=30], lifecycle: {preStop: {sleep: {seconds: 5}}}       | warning
        args: [--timeout=60]                                                             | none
        args: [--entryPoints.web.transport.lifeCycle.graceTimeOut=2m]                    | warning
        env: [{name: JAVA_OPTS, value: -Dquarkus.shutdown.timeout=PT45S}]                | warning
        env: [{name: SHUTDOWN_TIMEOUT_MS, value: '45000'}]                               | warning
        env: [{name: SHUTDOWN_TIMEOUT_MS, value: '450'}]                                 | none
        env: [{name: SHUTDOWN_TIMEOUT, value: '10000'}]                                  | none
        volumeMounts: [{name: config}]                                                   | warning
        volumeMounts: [{name: config}], args: [--shutdown-timeout=10s]                   | none
        volumeMounts: [{name: other}]                                                    | none
        """)
    void aShutdownThatCannotFit(String fields, String expected) {
        var pods = workload("Deployment", "web", 2, "image: 'web:1', " + fields)
                .replace("containers:", "volumes: [{name: config, configMap: {name: c}}], containers:");
        var file =
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {nginx.conf: 'worker_shutdown_timeout 240s;'}}";
        assertThat(severity("shutdown-cut-short", pods, file)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"http, false", "8080, true"})
    void aPodWithoutTheNamedPortGetsNoRequests(String target, boolean served) {
        var web = workload("Deployment", "web", 1, "image: 'web:1', ports: [{name: http, containerPort: 8080}]");
        var scanner = workload(
                        "Deployment", "scanner", 2, "image: 'scanner:1', readinessProbe: {tcpSocket: {port: 3310}}")
                .replace("app: scanner", "app: web");
        var found = audit(web, scanner, service("web", "{port: 80, targetPort: " + target + "}")).stream()
                .map(one -> one.about().id() + " " + one.issue().object())
                .toList();
        assertThat(found.contains("leaves-at-once Deployment/scanner")).isEqualTo(served);
        assertThat(found.contains("open-port-is-ready Deployment/scanner")).isEqualTo(served);
        assertThat(found.contains("single-replica Deployment/web")).isNotEqualTo(served);
    }

    @ParameterizedTest
    @CsvSource({"httpGet: {path: /live}, 180 s", "tcpSocket: {port: 80}, 1500 s"})
    void aRestartEndsTheTimeInTheService(String check, String time) {
        var container =
                "image: 'web:1', readinessProbe: {httpGet: {path: /}, periodSeconds: 15, failureThreshold: 100},"
                        + " livenessProbe: {" + check + ", periodSeconds: 30, failureThreshold: 5}";
        assertThat(findingsOf(
                        "noticed-late", workload("Deployment", "web", 2, container), service("web", "{port: 80}")))
                .singleElement()
                .satisfies(found -> assertThat(found.issue().what()).contains("up to " + time));
    }

    @Test
    void aLeadersServiceThatIgnoresReadinessIsANote() {
        var service = resource(
                "v1",
                "Service",
                "active",
                "selector: {app: vault, vault-active: 'true'}, ports: [{port: 8200}], publishNotReadyAddresses: true");
        assertThat(severity("serves-unready", workload("StatefulSet", "vault", 3, "image: 'vault:1'"), service))
                .isEqualTo("info");
    }

    @Test
    void theAdviceForAnAntiAffinityNamesNoSpreadConstraint() {
        var pods = workload("Deployment", "web", 3, "image: 'web:1'")
                .replace(
                        "containers:",
                        "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                                + " [{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: web}}}]}}, containers:");
        assertThat(findingsOf("no-room-without-zone", pods))
                .singleElement()
                .satisfies(found -> assertThat(found.about().fix())
                        .contains("anti-affinity")
                        .doesNotContain("spread"));
    }
}
