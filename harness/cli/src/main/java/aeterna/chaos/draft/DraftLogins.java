package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.DataOwners;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the passwords that the manifests have in plain text only. A client can use one once a test Secret holds it. */
final class DraftLogins {
    private DraftLogins() {}

    /** The passwords of the pods behind Services, by a free name for a Secret. What a Secret holds is never among them. */
    static Map<String, String> in(ManifestIndex manifests) {
        var logins = new TreeMap<String, String>();
        var seen = new HashSet<String>();
        // A Secret is named after the store, although its callers have the same password.
        var services = manifests.services().stream()
                .sorted(Comparator.comparing(
                        service -> service.workloads().stream().noneMatch(DataOwners::holdsData)))
                .toList();
        for (var service : services) {
            for (var password : service.environment().plainPasswords()) {
                if (manifests.holding(password).isEmpty() && seen.add(password)) {
                    var name = StackDraft.validName(service.pods().get(0).name()) + "-login";
                    var free = Stream.iterate(1, number -> number + 1)
                            .map(number -> number == 1 ? name : name + "-" + number)
                            .filter(one -> !logins.containsKey(one) && !manifests.isMentioned(one))
                            .findFirst();
                    logins.put(free.orElseThrow(), password);
                }
            }
        }
        return logins;
    }
}
