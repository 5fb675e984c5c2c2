package aeterna.chaos.simulation.http;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.ForwardingEndpoint;
import aeterna.chaos.client.Redaction;
import aeterna.chaos.client.Replicas;
import aeterna.chaos.client.http.HttpPlanEndpoint;
import aeterna.chaos.client.http.HttpPlanKeys;
import aeterna.chaos.client.http.HttpTransport;
import aeterna.chaos.custom.connect.ClientSecrets;
import aeterna.chaos.custom.connect.WriteProof;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.History;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.time.SimulatedTime;
import aeterna.chaos.workload.ClientWork;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs the real HTTP client, runner and judge against a generated application, on a simulated clock. */
public final class AppExperiment {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Requests take no simulated time, so this only keeps a slow host from failing them. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Half the default rate. Twice the error budget keeps the default window. */
    private static final Duration INTERVAL = Duration.ofMillis(200);

    private AppExperiment() {}

    public static History run(GeneratedApp app, SimulatedRuns runs) {
        var time = new SimulatedTime();
        var server = new AppServer(app, time);
        var client = ClientSection.read("user", Yaml.parse("stack.yaml", app.client()), Optional.of("shop"));
        var spec = new ClientSecrets(
                        (namespace, name) -> Map.of("username", "ada", "password", "tulips-in-May"), "shop", client)
                .endpoint(AppServer.PODS.get(0));
        var transport = new HttpTransport(Optional.empty(), false, new Redaction(spec.secrets()), Optional.of(server));
        var http = new HttpPlanEndpoint(
                "user",
                transport.url(spec.address()),
                HttpPlanKeys.plan(spec, client.arguments()),
                TIMEOUT,
                transport,
                time);
        var checked = client.writes();
        var work = new ClientWork(checked, INTERVAL, LIMIT, LIMIT, Optional.empty(), !checked);
        var experiment = Experiment.that("the shop serves")
                .steadyWhen(
                        checked
                                ? new WriteProof(client, http, time)
                                : SteadyCheck.named(
                                        "answers",
                                        () -> new SteadyCheck.Look(
                                                http.ping().error().isEmpty(), "")))
                .under(work.through(new ReplicatedApp(http)))
                .promise(Promises.servedAgainWithin(LIMIT))
                .judgedBy(JudgeSettings.DEFAULT.withErrorBudget(0.02));
        return runs.withFault(
                checked ? experiment.alsoPromise(Promises.noAcknowledgedWriteLost()) : experiment,
                time,
                server::fault,
                HistoryFile.discarding());
    }

    private record ReplicatedApp(HttpPlanEndpoint delegate) implements ForwardingEndpoint {
        @Override
        public Optional<Replicas> replicas() {
            var pods = AppServer.PODS.stream()
                    .collect(Collectors.toMap(
                            pod -> pod, pod -> delegate.lookupAt(pod).orElseThrow()));
            return Optional.of(() -> pods);
        }

        @Override
        public String toString() {
            return delegate.toString();
        }
    }
}
