package aeterna.chaos.workload;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.SqlEndpoint;
import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.client.tcp.TcpEndpoint;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.SteadyCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClientsTest {
    private final FakeTime time = new FakeTime();
    private final Endpoint web = new TemplateEndpoint(
            "web", "http://127.0.0.1:1", new TemplateEndpoint.Dialogue("/", Optional.empty(), Map.of()));
    private final Endpoint database =
            SqlEndpoint.toStandbys("db", "127.0.0.1:1", new SqlEndpoint.Login("app", "secret", "shop"));

    /** The clients as they begin; they are closed before they send anything. */
    private List<Client> clients(Workload workload) {
        var entries = new ArrayList<Entry>(List.of(Histories.began()));
        workload.start(time, entries::add).close();
        return new History(entries)
                .all(Entry.ClientBegan.class)
                .map(Entry.ClientBegan::client)
                .toList();
    }

    private List<Op> against(Client client, Duration latency) {
        var entries = new ArrayList<Entry>(List.of(Histories.began()));
        Connector slow = (key, deadline) -> {
            var answer = new CompletableFuture<Connector.Answer>();
            time.at(time.nanos() + latency.toNanos(), () -> answer.complete(Connector.Answer.ok()));
            return answer;
        };
        var running = new OpenLoop(client, () -> slow, Reader.none()).start(time, entries::add);
        time.pass(ofSeconds(20));
        running.close();
        return new History(entries).all(Op.class).toList();
    }

    @Test
    void slowAnswersWithinTheDefaultDeadlineAreNotShed() {
        assertThat(clients(Workload.together(Reads.through(web, ofMillis(50)), Reads.through(database, ofMillis(50)))))
                .hasSize(4)
                .allSatisfy(client ->
                        assertThat(against(client, ofMillis(1300))).isNotEmpty().allMatch(Op::ok));
    }

    @Test
    void aLongerDeadlineMakesRoomForASlowerService() {
        assertThat(clients(Workload.together(
                        AckedWrites.to(web).deadline(ofSeconds(5)).latencyLimit(ofSeconds(4)),
                        Reads.from(database).deadline(ofSeconds(5)).latencyLimit(ofSeconds(4)))))
                .hasSize(4)
                .allSatisfy(client -> {
                    assertThat(client.latencyLimit()).isEqualTo(ofSeconds(4));
                    assertThat(against(client, ofSeconds(3))).isNotEmpty().allMatch(Op::ok);
                });
    }

    @Test
    void uncheckedWritesAreKnownAsWrites() {
        assertThat(clients(Reads.from(database))).isNotEmpty().noneMatch(Client::sendsWrites);
        assertThat(clients(Reads.from(database).uncheckedWrites())).isNotEmpty().allMatch(Client::sendsWrites);
    }

    @Test
    void databaseClientsLeaveConnectionsForTheApplication() {
        assertThat(clients(Reads.from(database).every(ofMillis(10)).deadline(ofSeconds(30))))
                .extracting(Client::cap)
                .containsExactly(28, 28);
    }

    @Test
    void aTcpClientOpensNewConnectionsOnlyAndSaysWhatThatProves() {
        assertThat(clients(Reads.through(new TcpEndpoint(
                        "queue",
                        "127.0.0.1:1",
                        TcpEndpoint.TcpExchange.GREETING,
                        Clients.DEFAULT_DEADLINE,
                        Optional.empty()))))
                .singleElement()
                .satisfies(client -> {
                    assertThat(client.connection()).isEqualTo(Op.Connection.NEW);
                    assertThat(client.caveat()).startsWith("proves only that new connections are answered");
                });
    }

    @Test
    void impossibleTimesAreRefusedWhenTheyAreDeclared() {
        assertThatThrownBy(() -> Reads.from(web).latencyLimit(ofSeconds(3)))
                .hasMessageContaining("exceeds its deadline of 2 s");
        assertThatThrownBy(() -> Reads.from(web).deadline(Duration.ZERO)).hasMessageContaining("must be above zero");
        assertThatThrownBy(() -> Reads.from(web).every(Duration.ofMillis(4)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aRateScalesEveryReaderAndWriter() {
        var declared = Workload.together(
                Reads.through(database),
                AckedWrites.to(web).every(ofMillis(200)).withReads());

        assertThat(clients(declared.atRate(25)))
                .map(client -> client.spacing().toMillis())
                .containsExactly(400L, 200L, 800L, 800L, 800L, 800L);
    }

    @Test
    void fittingLowersOnlyTheRatesThatTheHarnessChose() {
        var cut = new RateCut(25, Optional.empty(), false);
        var declared =
                Workload.together(AckedWrites.to(web).every(ofMillis(200)).withReads());
        assertThat(declared.lowered(cut)).isEqualTo(declared);
        assertThat(clients(Workload.together(Reads.through(database), new DefaultRates(declared))
                        .lowered(cut)))
                .map(client -> client.spacing().toMillis())
                .containsExactly(400L, 200L, 600L, 600L, 600L, 600L);
    }

    @Test
    void halfTheRatesKeepEveryWindowWithinThirtySeconds() {
        var declared = Workload.together(
                Reads.through(database), Reads.through(web, ofMillis(250)), Reads.through(web, ofSeconds(1)));
        assertThat(clients(declared.lowered(new RateCut(50, Optional.empty(), true))))
                .map(client -> client.spacing().toMillis())
                .containsExactly(200L, 100L, 300L, 300L, 1000L, 1000L);
    }

    @Test
    void fittingKeepsTheRequestsThatAPromiseNeeds() {
        var cut = new RateCut(25, Promises.errorRateAtMost(0.01).longestInterval(), true);
        assertThat(clients(Workload.together(Reads.through(database), Reads.through(web, ofSeconds(1)))
                        .lowered(cut)))
                .map(client -> client.spacing().toMillis())
                .containsExactly(300L, 200L, 1000L, 1000L);
        assertThat(Promises.servedAgainWithin(ofSeconds(2)).longestInterval()).contains(ofMillis(200));
    }

    @Test
    void aLowerRateAppliesToEveryWaveOfARisingLoad() {
        var untouched = SteadyCheck.named("not scaled", () -> new SteadyCheck.Look(true, ""));
        var slower = (Rising) Reads.rising(web, ofMillis(10), untouched).atRate(25);

        assertThat(clients(Workload.together(
                        slower.waves().apply(1), slower.waves().apply(2))))
                .map(client -> client.spacing().toMillis())
                .containsExactlyInAnyOrder(160L, 40L, 40L);
    }

    @Test
    void uncheckedWritesAreMeasuredOutsideTheLedger() {
        var work = new ClientWork(false, ofSeconds(1), ofSeconds(2), ofSeconds(2), Optional.empty(), true);

        assertThat(clients(work.through(web)))
                .allMatch(client -> client.kind() == Op.Kind.READ)
                .extracting(Client::name)
                .containsExactlyInAnyOrder("web read new", "web read reused", "web write new", "web write reused");
    }
}
