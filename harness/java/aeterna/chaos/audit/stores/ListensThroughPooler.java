package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import java.util.regex.Pattern;

/** OPAL servers that use LISTEN through a pooler in transaction mode. */
record ListensThroughPooler() implements Rule {
    private static final About ABOUT = new About(
            "listens-through-pooler",
            Severity.ERROR,
            "Notifications are not delivered, so OPAL's servers miss each other's updates.",
            "Connect listeners to the -rw Service directly, or to a Pooler with poolMode: session.",
            "https://www.pgbouncer.org/features.html",
            "OpalServerLossScenario");

    private static final Pattern HOST = Pattern.compile("postgres\\w*://(?:[^/]*@)?([\\w-]+)");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var servers : OpalServers.of(manifests)) {
            servers.backbone()
                    .ifPresent(backbone -> HOST.matcher(backbone.textAt().orElse(""))
                            .results()
                            .flatMap(host -> manifests
                                    .named(
                                            PostgresCluster.GROUP + " Pooler",
                                            host.group(1),
                                            Manifests.namespace(servers.pods().object()))
                                    .stream())
                            .filter(pooler -> pooler.textAt("spec", "pgbouncer", "poolMode")
                                    .filter("transaction"::equals)
                                    .isPresent())
                            .forEach(pooler -> findings.at(
                                    backbone,
                                    servers.id(),
                                    "the servers listen through " + Manifests.id(pooler)
                                            + ", whose poolMode is transaction")));
        }
    }
}
