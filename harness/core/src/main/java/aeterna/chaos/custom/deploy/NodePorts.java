package aeterna.chaos.custom.deploy;

import aeterna.chaos.custom.connect.NodePortClaims;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.stackfile.CustomPorts;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Detects conflicts between the node ports that a stack's Services request, those of its clients, and those in use. */
record NodePorts(CustomManifests manifests, List<ClientSpec> clients) {
    /** Kubernetes' default range of node ports. */
    private static final int FIRST = 30_000;

    private static final int LAST = 32_767;

    /** A port that a Service asks for. */
    private record Wanted(String service, Yaml port) {
        int number() {
            return port.numberAt().orElse(0);
        }

        @Override
        public String toString() {
            return "the nodePort " + port.text() + " of the Service '" + service + "'";
        }
    }

    private List<Wanted> wanted() {
        return manifests.ofKind("Service").stream()
                .flatMap(service -> service.listAt("spec", "ports").stream()
                        .flatMap(port -> port.at("nodePort").stream())
                        .map(port -> new Wanted(KubeObjects.name(service), port)))
                .filter(one -> one.number() != 0)
                .toList();
    }

    /** Reports the conflicts that the manifests alone show. */
    void objectTo(ValidationErrors errors) {
        var holders = new HashMap<Integer, String>();
        for (var number = 0; number < clients.size(); number++) {
            holders.put(
                    CustomPorts.all().get(number),
                    NodePortClaims.service(clients.get(number).name()));
        }
        for (var one : wanted()) {
            if (one.number() < FIRST || one.number() > LAST) {
                errors.add(one.port(), one + " is outside the range " + FIRST + "-" + LAST, instead(Set.of()));
                continue;
            }
            var holder = holders.putIfAbsent(one.number(), one.service());
            if (holder != null && !holder.equals(one.service())) {
                errors.add(
                        one.port(),
                        one + " is taken by the Service '" + holder + "'" + about(holder),
                        instead(Set.of()));
            }
        }
    }

    private String about(String holder) {
        return clients.stream()
                .filter(client -> NodePortClaims.service(client.name()).equals(holder))
                .findFirst()
                .map(client -> ", which the harness creates for the client '" + client.name() + "'")
                .orElse("");
    }

    /**
     * Reports the ports that other Services in the cluster use.
     *
     * @param held which Service has a port, as {@code namespace/name}
     */
    void objectTo(Map<Integer, String> held, String namespace, ValidationErrors errors) {
        for (var one : wanted()) {
            var holder = held.getOrDefault(one.number(), "");
            if (!holder.isEmpty()
                    && !holder.equals(namespace + "/" + one.service())
                    && !isReleased(holder, namespace)) {
                errors.add(one.port(), one + " is taken by the Service '" + holder + "'", instead(held.keySet()));
            }
        }
        for (var number = 0; number < clients.size(); number++) {
            var port = CustomPorts.all().get(number);
            var holder = held.getOrDefault(port, "");
            if (!holder.isEmpty() && !isReleased(holder, namespace)) {
                var parts = holder.split("/", 2);
                errors.add(
                        clients.get(number).place(),
                        "the client '" + clients.get(number).name() + "' needs the Service '"
                                + NodePortClaims.service(clients.get(number).name()) + "', whose nodePort " + port
                                + " is taken by the Service '" + holder + "'",
                        "Delete that Service with `./chaos kubectl delete service " + parts[1] + " -n " + parts[0]
                                + "`, and change its nodePort before you recreate it.");
            }
        }
    }

    /** The clients' Services are replaced, and a Service of this stack gets the port that its manifest says, or none. */
    private boolean isReleased(String holder, String namespace) {
        var name = holder.substring(holder.indexOf('/') + 1);
        return name.startsWith(NodePortClaims.service(""))
                || (holder.startsWith(namespace + "/")
                        && manifests
                                .service(name)
                                .filter(service -> !service.textAt("spec", "type")
                                                .orElse("ClusterIP")
                                                .matches("NodePort|LoadBalancer")
                                        || service.listAt("spec", "ports").stream()
                                                .anyMatch(port ->
                                                        port.at("nodePort").isPresent()))
                                .isPresent());
    }

    private String instead(Set<Integer> held) {
        var taken = new TreeSet<>(held);
        taken.addAll(CustomPorts.all());
        wanted().forEach(one -> taken.add(one.number()));
        var free = IntStream.rangeClosed(CustomPorts.all().get(0), LAST)
                .filter(port -> !taken.contains(port))
                .findFirst();
        return "Remove nodePort" + (free.isPresent() ? ", or use a free one, such as " + free.getAsInt() : "") + ".";
    }
}
