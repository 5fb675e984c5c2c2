package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;

/** A Pooler whose server_login_retry is longer than 5 seconds. */
record LongPoolerLoginRetry() implements Rule {
    private static final About ABOUT = new About(
            "pooler-retries-late",
            Severity.INFO,
            "After a failover, clients can wait that much longer than the database needs.",
            "Set server_login_retry to 1 and server_connect_timeout to 3 or 4 seconds.",
            "https://www.pgbouncer.org/config.html#server_login_retry",
            "PostgresPrimaryLossScenario");

    /** Seconds. */
    private static final int MOST = 5;

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var pooler : manifests.ofKind(PostgresCluster.GROUP, "Pooler")) {
            // PgBouncer's own value.
            var pause = pooler.numberAt("spec", "pgbouncer", "parameters", "server_login_retry")
                    .orElse(15);
            if (pause > MOST) {
                findings.at(
                        pooler.at("spec", "pgbouncer", "parameters", "server_login_retry")
                                .orElse(pooler),
                        Manifests.id(pooler),
                        "PgBouncer waits " + pause
                                + " s after a failed login before it tries the new primary (server_login_retry)",
                        "spec: {pgbouncer: {parameters: {server_login_retry: \"1\", server_connect_timeout: \"4\"}}}");
            }
        }
    }
}
