package aeterna.chaos.draft;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Service through which an ingress or gateway controller takes requests.
 *
 * @param classes its IngressClasses and GatewayClasses
 * @param product the usual name of its class, if its image is known
 */
record IngressController(DraftService service, List<Yaml> classes, Optional<String> product) {
    private static final Pattern IMAGE = Pattern.compile(
            "ingress-(nginx)|(nginx)-ingress|(traefik)[:@]|(haproxy)-ingress"
                    + "|(haproxy)tech/kubernetes-ingress|(kong)(?:-gateway)?[:@]|(apisix)[:@]|(caddy)/ingress|(skipper)[:@]");

    /** These programs are also used as plain proxies. */
    private static final String GENERAL = "traefik|kong|apisix|skipper";

    private static final Pattern WATCHES =
            Pattern.compile("(?i)kubernetes-?(ingress|gateway)|ingress-controller|-kubernetes\\b");
    private static final Pattern ALL_INGRESSES =
            Pattern.compile("(watch-ingress-without-class|empty-ingress-class)(?!=false)");
    private static final Pattern REDIRECTS = Pattern.compile("(?i)redirections\\.entrypoint\\.to");

    /** The controllers in all namespaces. Of the Services of one controller, the one for external traffic comes first. */
    static List<IngressController> in(Collection<ManifestIndex> namespaces) {
        var classes = namespaces.stream()
                .flatMap(
                        index -> Stream.of("IngressClass", "GatewayClass").flatMap(kind -> index.ofKind(kind).stream()))
                .toList();
        return namespaces.stream()
                .flatMap(index -> index.services().stream())
                .filter(service -> !service.workloads().isEmpty()
                        && !service.servesApiServer()
                        && !service.name().matches(".*-(default-?backend|admin|metrics|dashboard|manager)"))
                .map(service -> of(service, classes))
                .filter(controller -> !controller.classes.isEmpty() || controller.product.isPresent())
                .filter(controller -> controller.port(false).isPresent()
                        || controller.port(true).isPresent())
                .sorted(Comparator.comparing(controller -> !controller.service.external()))
                .toList();
    }

    private static IngressController of(DraftService service, List<Yaml> classes) {
        var product = service.containers().stream()
                .flatMap(container -> IMAGE.matcher(container.textAt("image").orElse("") + ":")
                        .results())
                .flatMap(found -> Stream.iterate(1, group -> group <= found.groupCount(), group -> group + 1)
                        .flatMap(group -> Stream.ofNullable(found.group(group))))
                .findFirst();
        var own = classes.stream()
                .filter(one -> implementedBy(one, service, product))
                .toList();
        return new IngressController(
                service,
                own,
                product.filter(name -> !name.matches(GENERAL)
                        || service.containers().stream()
                                .anyMatch(container ->
                                        WATCHES.matcher(container.scalarText()).find())
                        || service.environment().configured(WATCHES).findAny().isPresent()));
    }

    private static boolean implementedBy(Yaml definition, DraftService service, Optional<String> product) {
        var name = KubeObjects.name(definition);
        var controller = definition
                .textAt("spec", "controller")
                .or(() -> definition.textAt("spec", "controllerName"))
                .orElse(name);
        var stated = service.environment()
                .configured(Pattern.compile("-controller-(?:class|name)=(\\S+)"))
                .findFirst();
        if (stated.isPresent()) {
            return stated.get().group(1).equals(controller);
        }
        if (product.isPresent()) {
            return controller.contains(product.get());
        }
        // An umbrella chart may give the application the same labels, but then a route names its Service.
        var application = definition.textAt("metadata", "labels", "app.kubernetes.io/name");
        return !service.manifests().isRouted(service.name())
                && (service.name().equals(name)
                        || (service.external()
                                && application.isPresent()
                                && application.equals(
                                        service.object().textAt("metadata", "labels", "app.kubernetes.io/name"))));
    }

    /** Whether it serves an Ingress of that class, or one without a class. */
    boolean servesIngress(Optional<String> className) {
        var own = ofKind("IngressClass");
        if (className.isPresent()) {
            return own.isEmpty() ? product.equals(className) : serves("IngressClass", className.get());
        }
        return (own.isEmpty() && product.isPresent())
                || product.equals(Optional.of("traefik"))
                || service.environment().configured(ALL_INGRESSES).findAny().isPresent()
                || own.stream()
                        .anyMatch(one ->
                                one.isTrue("metadata", "annotations", "ingressclass.kubernetes.io/is-default-class"));
    }

    boolean serves(String kind, String className) {
        return ofKind(kind).stream().anyMatch(one -> KubeObjects.name(one).equals(className));
    }

    private List<Yaml> ofKind(String kind) {
        return classes.stream().filter(one -> one.is(kind, "kind")).toList();
    }

    /** Whether it redirects all plain requests to HTTPS. */
    boolean redirects() {
        return service.environment().configured(REDIRECTS).findAny().isPresent();
    }

    /** Its port for HTTPS, or for HTTP. */
    Optional<DraftPort> port(boolean secure) {
        var names = secure ? "443|https|websecure" : "80|http2?|web";
        return service.ports().stream()
                .filter(port -> port.exclusion().isEmpty())
                .filter(port -> Stream.of("port", "name")
                        .anyMatch(key -> port.port().textAt(key).orElse("").matches(names)))
                .findFirst();
    }

    /** The port that leads to a Gateway's listener. Some controllers number the listeners like their container's ports. */
    Optional<DraftPort> listener(String number) {
        return service.ports().stream()
                .filter(port -> port.port().is(number, "port") || port.target().contains(number))
                .findFirst();
    }
}
