package aeterna.chaos.run;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Pods;
import aeterna.chaos.model.RunEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;

/** Finds the leaders that a fault hit, so that a further attempt can be checked against them. */
final class HitLeaders {
    private HitLeaders() {}

    static List<RunEvent.LeaderHit> of(History history, long now) {
        var injection = history.injection();
        if (injection.isEmpty()) {
            return List.of();
        }
        var fault = injection.get().at();
        var hit = injection.get().planned().hit();
        var hitByName = new HashMap<String, Boolean>();
        Pods.at(history, fault)
                .byUid()
                .values()
                .forEach(pod -> hitByName.put(
                        StringUtils.substringAfter(pod.pod(), "/"),
                        hit.pods().contains(pod.pod()) || hit.nodes().contains(pod.node())));
        var roles = new LinkedHashMap<List<String>, Entry.RoleChanged>();
        history.all(Entry.RoleChanged.class)
                .filter(role -> role.at() <= fault)
                .forEach(role -> roles.put(List.of(role.component(), role.pod()), role));
        return roles.values().stream()
                .filter(role -> role.leads() && hitByName.getOrDefault(role.pod(), false))
                .map(leader -> new RunEvent.LeaderHit(
                        now, leader.component(), leader.pod(), replacedAfter(leader, fault, history)))
                .toList();
    }

    private static Optional<Duration> replacedAfter(Entry.RoleChanged leader, long fault, History history) {
        return history.all(Entry.RoleChanged.class)
                .filter(role -> role.at() > fault
                        && role.leads()
                        && role.component().equals(leader.component())
                        && !role.pod().equals(leader.pod()))
                .findFirst()
                .map(successor -> Duration.ofNanos(successor.at() - fault));
    }
}
