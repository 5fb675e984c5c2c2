package aeterna.chaos.draft;

import static aeterna.chaos.draft.StackDraftTest.clients;
import static aeterna.chaos.draft.StackDraftTest.draft;
import static aeterna.chaos.draft.StackDraftTest.service;
import static aeterna.chaos.draft.StackDraftTest.text;
import static aeterna.chaos.draft.StackDraftTest.workload;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Ports about which the manifests say little. */
class UncertainClientsDraftTest {
    private static String served(String name, String port, String probe) {
        return service(name, "app: " + name, port) + "\n---\n"
                + workload(name, 2, "readinessProbe: {httpGet: {path: /ready, " + probe + "}}");
    }

    private static String exposed(String manifests) {
        return manifests.replace("spec: {selector", "spec: {type: LoadBalancer, selector");
    }

    @Test
    void aGuessedPathOnAnInternalPortDoesNotEndangerAProbedClient() throws IOException {
        var backend = served("backend", "port: 8081", "port: 8084");
        var web = served("web", "port: 80", "port: 80");

        assertThat(clients(draft(backend, web))).containsExactly("http web:80/ready", "http web:80/");
        assertThat(text(backend, web)).contains("Disabled: its pods are probed on another port");
        assertThat(clients(draft(backend))).containsExactly("http backend:8081/");
        assertThat(clients(draft(web, exposed(backend)))).containsExactly("http backend:8081/", "http web:80/ready");
    }

    @Test
    void anUnknownProtocolGetsARequest() {
        assertThat(text(served("web", "port: 9666", "port: 80")))
                .contains("its protocol is unknown", "send: \"OPTIONS / HTTP/1.0");
    }

    @Test
    void onlyAClientWithoutALoginAcceptsAnUnknownCertificate() {
        var probe = "port: 8443, scheme: HTTPS";

        assertThat(text(served("web", "port: 8443", probe))).contains("tls: {verify: false}");
        assertThat(text(served("web", "port: 8443", probe + ", httpHeaders: [{name: Authorization, value: a}]")))
                .contains("tls: true");
    }

    @Test
    void saysThatMetricsProveLittle() throws IOException {
        var objects = served("control", "name: metrics, port: 9402", "port: 1");

        assertThat(clients(draft(objects))).containsExactly("http control:9402/metrics");
        assertThat(text(objects))
                .contains("Not tested: the clients only read metrics")
                .doesNotContain("To check data");
    }

    @Test
    void warnsOfUnreadyPodsUnlessTheServiceSelectsTheLeader() {
        var web = served("web", "port: 80", "port: 80")
                .replace("spec: {selector", "spec: {publishNotReadyAddresses: true, selector");

        assertThat(text(web)).contains("not Ready");
        assertThat(text(web.replace("selector: {", "selector: {role: leader, ")))
                .doesNotContain("not Ready");
    }
}
