package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import java.util.stream.Stream;

/** A Pooler or backup that refers to a CloudNativePG cluster which does not exist. */
record MissingPostgresCluster() implements Rule {
    private static final About ABOUT = new About(
            "cluster-not-there",
            Severity.ERROR,
            "The pooler has no database, or the backup is never taken.",
            "Use the name of the Cluster.",
            PostgresCluster.DOCS + "connection_pooling/");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {

        Stream.of("Pooler", "ScheduledBackup", "Backup")
                .flatMap(kind -> manifests.ofKind(PostgresCluster.GROUP, kind).stream())
                .filter(object -> object.at("spec", "cluster", "name").isPresent())
                // Without any Cluster in its namespace these manifests are a part, and the Cluster is in another one.
                .filter(object -> manifests
                        .inNamespace(PostgresCluster.GROUP + " Cluster", Manifests.namespace(object))
                        .findAny()
                        .isPresent())
                .filter(object -> PostgresCluster.usedBy(object, manifests).isEmpty())
                .forEach(object -> findings.atMost(
                                Severity.WARNING, !Manifests.kind(object).equals("Pooler"))
                        .at(
                                object.get("spec").get("cluster").get("name"),
                                Manifests.id(object),
                                "there is no Cluster "
                                        + object.textAt("spec", "cluster", "name")
                                                .orElse("")));
    }
}
