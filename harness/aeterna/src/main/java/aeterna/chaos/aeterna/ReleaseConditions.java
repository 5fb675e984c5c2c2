package aeterna.chaos.aeterna;

import aeterna.chaos.aeterna.deploy.AeternaRelease;
import aeterna.chaos.model.TestedRelease;
import java.util.ArrayList;
import java.util.Optional;

/** States what ran as Aeterna, and every preparation that may hide one of its defects. */
final class ReleaseConditions {
    private ReleaseConditions() {}

    /** @param api empty if it is not deployed */
    static TestedRelease of(Optional<Api> api, Optional<AeternaRelease> release) {
        var capabilities = new ArrayList<String>();
        var caveats = new ArrayList<String>();
        if (api.filter(Api::isUpstream).isPresent()) {
            if (api.get().storesMemories()) {
                capabilities.add("storing memories");
            } else {
                caveats.add("the server stores no memories, so clients use tenants and test Qdrant directly");
            }
            if (release.filter(AeternaRelease::validKey).isPresent()) {
                capabilities.add("generating a valid encryption key");
            } else {
                caveats.add("the testbed supplied the encryption key"
                        + (release.isPresent() ? ", because the chart generates no valid one" : ""));
            }
            caveats.add(
                    "the database was prepared for the migrations with a superuser and the table organizational_units");
            caveats.add(
                    "the harness deactivates the tenants of earlier experiments, because each request reads all active ones");
            caveats.add("the server ran without authentication and OPAL");
        }
        return new TestedRelease(
                "Aeterna",
                release.map(AeternaRelease::version).orElse(""),
                release.map(one -> one.chart().checksum()).orElse(""),
                capabilities,
                caveats);
    }
}
