package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.prometheus.MonitoringApi;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.ProxyVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/** A client for the Alertmanager API. A failed request throws a {@link Problem}. Thread-safe. */
@API(status = STABLE)
public final class Alertmanager {
    private final MonitoringApi api;

    /** @param address such as {@code http://127.0.0.1:30910} */
    public Alertmanager(String address) {
        api = MonitoringApi.ofTestbed("Alertmanager", address);
    }

    /** A client for a server outside the testbed. */
    @API(status = INTERNAL)
    public Alertmanager(String address, ProxyVariables proxies) {
        api = MonitoringApi.ofOthers("Alertmanager", address, proxies);
    }

    /**
     * An unresolved alert.
     *
     * @param name the name of its rule
     * @param labels its other labels, as text
     */
    public record Raised(String name, String labels) {}

    /** All unresolved alerts, including silenced ones. */
    public List<Raised> raised() {
        var raised = new ArrayList<Raised>();
        var alerts = api.get("api/v2/alerts", Map.of());
        api.require(alerts.isArray(), alerts).forEach(alert -> {
            var labels = Prometheus.texts(alert.path("labels"));
            var name = labels.remove("alertname");
            raised.add(new Raised(name == null ? "" : name, labels.toString()));
        });
        return raised;
    }
}
