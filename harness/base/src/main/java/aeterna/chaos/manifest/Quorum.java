package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pods of a workload vote, and a majority of the voters must be up.
 *
 * @param name what needs the majority, such as {@code etcd}
 * @param group the same for workloads that vote together; empty if the workload votes alone
 * @param otherVoters the voters in the other workloads of the group, such as a MongoDB arbiter
 */
public record Quorum(String name, String group, int otherVoters) {

    private static final Pattern REPLICA_SET = Pattern.compile("(?i)(?:--replSet|REPLICA_SET_NAME)[=\\s]+(\\S+)");
    private static final Pattern MEMBERS = Pattern.compile(
            "(?i)(?:initial[-_]cluster|quorum[._]voters|ZOO_SERVERS|initial_(?:master|cluster_manager)_nodes)[=\\s]+(\\S+)");

    /** A replica set's name or Galera's peers, which can also be in a file. */
    private static final Pattern CLUSTER = Pattern.compile("(?m)^[^#\\n]*(?:replSetName:[ \"']+|gcomm://)([\\w.,:-]+)");

    /** The annotation decides; the value {@code false} turns recognition off. */
    static Optional<Quorum> of(Yaml workload, Yaml pod, PodConfig config) {
        var group = workload.textAt("metadata", "annotations", OperatorResources.QUORUM_GROUP);
        var declared = workload.textAt("metadata", "annotations", OperatorResources.NEEDS_MAJORITY);
        if (declared.isPresent()) {
            return declared.filter(name -> !name.equals("false"))
                    .map(name -> new Quorum(
                            name.isBlank() || name.equals("true") ? "the application" : name, group.orElse(""), 0));
        }
        return QuorumSystem.in(pod, config::contains)
                .map(system -> new Quorum(system.label(), group.orElseGet(() -> group(workload, pod, config)), 0));
    }

    /** Members share a list of peers. A replica set's name is often a default, so the Helm release is part of its identity. */
    private static String group(Yaml workload, Yaml pod, PodConfig config) {
        var settings = Stream.concat(pod.listAt("containers").stream().map(Containers::settings), config.settings())
                .collect(Collectors.joining("\n"));
        var release = workload.textAt("metadata", "labels", "app.kubernetes.io/instance")
                .orElse("");
        return REPLICA_SET
                .matcher(settings)
                .results()
                .map(set -> release + " " + set.group(1))
                .findFirst()
                .or(() -> MEMBERS.matcher(settings)
                        .results()
                        .map(members -> members.group(1))
                        .filter(members -> !members.contains("$"))
                        .findFirst())
                .or(() -> Stream.concat(
                                Stream.of(settings), config.texts().stream().map(Yaml::text))
                        .flatMap(text -> CLUSTER.matcher(text).results())
                        .map(cluster -> release + " " + cluster.group(1))
                        .findFirst())
                .orElse("");
    }
}
