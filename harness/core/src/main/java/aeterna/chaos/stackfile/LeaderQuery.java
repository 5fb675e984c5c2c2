package aeterna.chaos.stackfile;

import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** How the pods of a group are asked for their leader. */
public sealed interface LeaderQuery {
    /** The request to each pod that can be asked, by the pod's name. */
    Map<String, Callable<String>> requests(Cluster cluster, String namespace, List<PodStatus> members);

    /** A GET to each pod of a Service. */
    record HttpQuery(ServiceRef service, String path) implements LeaderQuery {
        static HttpQuery read(Yaml value, Optional<String> namespace) {
            var address = ClientAddress.read(value, BuiltInProtocols.named("http"), namespace);
            if (address.tls()) {
                throw value.problem("a leader cannot be found over TLS", "Use 'command', with a program such as curl.");
            }
            if (namespace.isPresent() && address.namespace().isPresent()) {
                throw value.problem(
                        "the leader's Service is in another namespace", "Use a Service in the stack's namespace.");
            }
            var path = ValueType.at(value, () -> Placeholder.fill(Placeholder.allowOnly(address.path()), ""));
            return new HttpQuery(address.serviceRef(value), "/" + path);
        }

        @Override
        public Map<String, Callable<String>> requests(Cluster cluster, String namespace, List<PodStatus> members) {
            var requests = new TreeMap<String, Callable<String>>();
            service.readyPods(cluster, namespace)
                    .forEach((pod, port) -> requests.put(pod, () -> cluster.httpGet(namespace, pod, port, path)));
            return requests;
        }
    }

    /** A command in each member. */
    record CommandQuery(List<String> words) implements LeaderQuery {
        static CommandQuery read(Yaml value) {
            var words = ValueType.listOf(ValueType.text()).read(value);
            if (words.isEmpty() || words.get(0).isBlank()) {
                throw value.problem(
                        "'command' is empty", "Write a shell command, or a list of a program and its arguments.");
            }
            return new CommandQuery(value.isList() ? words : List.of("sh", "-c", value.text()));
        }

        @Override
        public Map<String, Callable<String>> requests(Cluster cluster, String namespace, List<PodStatus> members) {
            var requests = new TreeMap<String, Callable<String>>();
            members.forEach(pod ->
                    requests.put(pod.name(), () -> cluster.exec(namespace, pod.name(), words.toArray(String[]::new))));
            return requests;
        }
    }
}
