package aeterna.chaos.attribution;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Outage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The components whose recovery an outage depended on. This excludes unrelated leader elections in other components. Pods without a
 * recorded role are never excluded.
 *
 * @param componentOf the component of each pod that had a role when the fault came
 * @param failed the ids of those that were hit
 */
record FailedComponents(Map<String, String> componentOf, Set<String> failed) {
    /** @param victims the names of the pods that were hit */
    static FailedComponents of(History history, Outage outage, Set<String> victims) {
        var act = history.injectedAt().orElseThrow();
        Map<String, String> componentOf = new HashMap<>();
        Map<String, Boolean> leads = new HashMap<>();
        history.all(Entry.RoleChanged.class).filter(role -> role.at() <= act).forEach(role -> {
            componentOf.put(role.pod(), role.component());
            leads.put(role.pod(), role.leads());
        });
        var hit = new HashSet<String>();
        var leaderless = new HashSet<String>();
        for (var victim : victims) {
            if (componentOf.containsKey(victim)) {
                hit.add(componentOf.get(victim));
                if (leads.get(victim)) {
                    leaderless.add(componentOf.get(victim));
                }
            }
        }
        // Prefer the targeted component that the client uses, then those that lost their leader.
        var its = hit.stream()
                .filter(history.origins().apply(outage.client())::belongsTo)
                .findFirst();
        return new FailedComponents(componentOf, its.map(Set::of).orElse(leaderless.isEmpty() ? hit : leaderless));
    }

    /** Whether the pod's events are relevant to the recovery. */
    boolean concern(String pod) {
        return !componentOf.containsKey(pod) || failed.contains(componentOf.get(pod));
    }

    /** Whether a leader change in that component can have ended the outage. */
    boolean include(String component) {
        return componentOf.isEmpty() || failed.contains(component);
    }
}
