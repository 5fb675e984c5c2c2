package aeterna.chaos.draft;

import static aeterna.chaos.draft.StackDraftTest.clients;
import static aeterna.chaos.draft.StackDraftTest.draft;
import static aeterna.chaos.draft.StackDraftTest.service;
import static aeterna.chaos.draft.StackDraftTest.text;
import static aeterna.chaos.draft.StackDraftTest.top;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakePrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteDraftTest {
    private static final String WEB =
            pods("web", "", "image: web, readinessProbe: {httpGet: {path: /ready, port: 80}}");
    private static final String EDGE = pods("edge", "", "image: proxy") + "\n---\n" + ingressClass("edge.test/proxy");

    private static String pods(String name, String metadata, String container) {
        return """
            apiVersion: v1
            kind: Service
            metadata: {name: %1$s%2$s}
            spec: {selector: {app: %1$s}, ports: [{name: http, port: 80}, {name: https, port: 443, targetPort: 8443}]}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: %1$s%2$s}
            spec: {replicas: 2, template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: main, %3$s}]}}}
            """.formatted(name, metadata, container);
    }

    private static String ingressClass(String controller) {
        return "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: edge}, spec: {controller: %s}}"
                .formatted(controller);
    }

    private static String ingress(String annotations, String spec, String path) {
        return """
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: {name: shop, annotations: {%s}}
            spec: {%s, rules: [{host: shop.test, http: {paths: [{%s, backend: {service: {name: web, port: {number: 80}}}}]}}]}
            """.formatted(annotations, spec, path);
    }

    @Test
    void bypassedRoutesWithOneRemedyShareALine() {
        assertThat(top(WEB, ingress(), ingress().replace("name: shop", "name: admin")))
                .hasLineCount(1)
                .contains("passes the Ingress 'shop', the Ingress 'admin', so");
    }

    private static String ingress() {
        return ingress("", "ingressClassName: edge", "path: /");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        ''                      ; path: /                    ; ready
        ''                      ; path: /shop                ; shop
        ''                      ; path: /, pathType: Exact   ; ''
        ''                      ; path: /rea                 ; rea
        'a.io/rewrite-target: /$2'; 'path: "/shop(/|$)(.*)"' ; shop/ready
        """)
    void requestsAPathThatTheRuleRoutes(String annotations, String rule, String path) throws IOException {
        var ingress = ingress(annotations, "ingressClassName: edge", rule);

        assertThat(clients(draft(EDGE, WEB, ingress))).containsExactly("http edge:80/" + path);
        assertThat(text(EDGE, WEB, ingress))
                .contains("headers: {Host: shop.test}", "{workload: edge}", "{workload: web}");
        assertThat(top(EDGE, WEB, ingress)).isEmpty();
    }

    @Test
    void avoidsAPathThatAnotherRuleTakes() throws IOException {
        var other = ingress("", "ingressClassName: edge", "path: /ready").replace("name: web", "name: other");

        assertThat(clients(draft(EDGE, WEB, ingress(), other))).containsExactly("http edge:80/");
    }

    @Test
    void theControllerMayBeAnEarlierSource(@TempDir Path directory) throws IOException {
        var sources = List.of(
                Files.writeString(directory.resolve("edge.yaml"), EDGE).toString(),
                Files.writeString(directory.resolve("app.yaml"), WEB + "---\n" + ingress())
                        .toString());

        assertThat(new SourceListDraft("shop", sources, Map.of(), List.of(), List.of(), directory)
                        .verifiedText("schema", new FakePrograms(), StackDraftTest.TUNED))
                .contains("http: \"edge:80/ready\"")
                .doesNotContain("Not tested");
    }

    @Test
    void theControllersNamespaceIsNotTheStacks() throws IOException {
        var controller = pods("proxy", ", namespace: lobby", "image: registry.test/ingress-nginx/controller:v1");
        String[] objects = {controller, ingressClass("k8s.io/ingress-nginx"), WEB, ingress()};

        assertThat(draft(objects).namespace()).isEqualTo("shop");
        assertThat(text(objects)).contains("\"proxy.lobby:80/ready\"", "{workload: proxy, namespace: lobby}");
    }

    @Test
    void usesHttpsForAHostWithTls() {
        var secured = ingress("", "ingressClassName: edge, tls: [{hosts: ['*.test'], secretName: site}]", "path: /");
        var secret = "{kind: Secret, metadata: {name: site}, stringData: {tls.crt: pem}}";

        assertThat(text(EDGE, WEB, secured, secret))
                .contains("https: \"edge:443/ready\"", "{ca: site, caKey: tls.crt, serverName: shop.test}");
        assertThat(text(EDGE, WEB, secured)).contains("{verify: false, serverName: shop.test}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                    | ingressClassName: alb  | no controller for the class alb
        ''                    | tls: []                | set its ingressClassName
        a.io/auth-type: basic | ingressClassName: edge | restricts access
        """)
    void saysWhyItBypassesAnIngress(String annotations, String spec, String reason) throws IOException {
        var ingress = ingress(annotations, spec, "path: /");

        assertThat(clients(draft(EDGE, WEB, ingress))).containsExactly("http web:80/ready");
        assertThat(top(EDGE, WEB, ingress)).contains("Not tested: no client passes the Ingress 'shop'", reason);
    }

    @Test
    void entersThroughTheListenerOfAGateway() throws IOException {
        var gateway = """
            {kind: GatewayClass, metadata: {name: main}, spec: {controllerName: traefik.io/gateway-controller}}
            ---
            {kind: Gateway, metadata: {name: door}, spec: {gatewayClassName: main, listeners: [{port: 8000, protocol: HTTP}]}}
            ---
            kind: HTTPRoute
            metadata: {name: shop}
            spec: {parentRefs: [{name: door}], hostnames: ['*.shop.test'], rules: [{backendRefs: [{name: web, port: 80}]}]}
            """;
        var proxy = pods("proxy", "", "image: 'traefik:3'").replace("port: 80}", "port: 80, targetPort: 8000}");

        assertThat(clients(draft(proxy, WEB, gateway))).containsExactly("http proxy:80/ready");
        assertThat(text(proxy, WEB, gateway)).contains("{Host: www.shop.test}");
        assertThat(top(WEB, gateway)).contains("no client passes the HTTPRoute 'shop'");
    }

    @Test
    void aControllerWithoutRoutesAnswersNotFound() {
        assertThat(text(EDGE)).contains("http: \"edge:80/\"", "expect: {status: 404}");
    }

    @Test
    void anExporterIsTestedIfThereIsNothingElse() throws IOException {
        assertThat(clients(draft(service("disk-exporter", "app: disk", "name: http-metrics, port: 9100"))))
                .containsExactly("http disk-exporter:9100/metrics");
    }
}
