package aeterna.chaos.attribution;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.attribution.Attribution.Share;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Stage;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The act is at 10 s, on aeterna/postgres-1 of node-1; the client is dark from 9.9 s on. */
class AttributionTest {
    private static final Duration TTL = Duration.ofSeconds(20);

    private final Histories histories = new Histories();

    private static long at(double seconds) {
        return Math.round(seconds * 1e9);
    }

    private static Outage dark(double to) {
        return new Outage(
                "api write", at(9.9), at(to), Duration.ofNanos(at(to - 9.9)), Duration.ofMillis(50), false, false);
    }

    private AttributionTest route(double seconds, String service, String... ready) {
        histories.add(new Entry.RouteSeen(at(seconds), service, List.of(ready)));
        return this;
    }

    private AttributionTest lock(double seconds, String holder) {
        histories.add(new Entry.LockSeen(at(seconds), "postgres", holder, TTL));
        return this;
    }

    private AttributionTest role(double seconds, String component, String pod, String role, String before) {
        histories.role(Math.round(seconds * 1e3), component, pod, role, before);
        return this;
    }

    private AttributionTest before() {
        route(1, "postgres-rw", "postgres-1").route(1, "other", "qdrant-1").lock(1, "postgres-1");
        histories.pod(1_000, "aeterna/postgres-1", "u1", 0, "StatefulSet/x", true, false);
        lock(8, "postgres-1");
        histories.act(10_000);
        return this;
    }

    private Attribution split(double to) {
        return Attribution.of(histories.history(), dark(to)).orElseThrow();
    }

    private static List<String> words(Attribution split) {
        return split.shares().stream()
                .map(share -> share.name() + " " + share.took().toMillis())
                .toList();
    }

    @Test
    void aSilentPrimaryIsNoticedWhenItsLockRunsOut() {
        histories.add(new Entry.FloorComputed(0, new Floor(List.of(new Floor.Part("patroni ttl 20 s", TTL)))));
        before().lock(31, "postgres-2").route(32.5, "postgres-rw", "postgres-2");
        // Asked once a second: known after what followed from it.
        role(32.9, "postgres", "postgres-2", "primary", "replica");
        var split = split(33.4);
        assertThat(words(split))
                .containsExactly("detect 18100", "decide 3000", "promote 1500", "publish endpoints 0", "reconnect 900");
        assertThat(split.dominant().end()).isEqualTo("the lease of postgres-1 expired");
        assertThat(split).hasToString("detecting the failure took 18.1 s (patroni ttl 20 s)");
    }

    @Test
    void aDeadPodIsNoticedWhenItIsNotReady() {
        before();
        histories.pod(10_300, "aeterna/postgres-1", "u1", 0, "StatefulSet/x", false, true);
        lock(12, "").lock(12.4, "postgres-2");
        role(13, "postgres", "postgres-2", "primary", "replica").route(13.2, "postgres-rw", "postgres-2");
        assertThat(words(split(16)))
                .containsExactly("detect 400", "decide 2100", "promote 600", "publish endpoints 200", "reconnect 2800");
        assertThat(split(16).dominant().stages()).containsExactly(Stage.RECONNECT);
    }

    @Test
    void aPrimaryThatStartsAgainIsPublishedWhenItsServiceHasItBack() {
        route(1, "postgres-r", "postgres-1", "postgres-2").before();
        histories.pod(20_000, "aeterna/postgres-1", "u1", 0, "StatefulSet/x", false, false);
        route(20.1, "postgres-rw").route(20.1, "postgres-r", "postgres-2").route(25, "postgres-rw", "postgres-1");
        assertThat(words(split(28)))
                .containsExactly("detect 10100", "decide + promote + publish endpoints 5000", "reconnect 3000");
        assertThat(split(28).shares().get(1).end())
                .isEqualTo("postgres-rw routes to postgres-1 again, without a failover");
    }

    @Test
    void whatNobodySawIsSaidTogetherWithWhatFollows() {
        before();
        assertThat(words(split(16))).containsExactly("detect + decide + promote + publish endpoints + reconnect 6100");
        assertThat(split(16)).hasToString("no pod failure or failover was observed during the outage");
        role(14, "postgres", "postgres-2", "primary", "replica");
        assertThat(words(split(16)))
                .containsExactly("detect + decide + promote 4100", "publish endpoints + reconnect 2000");
    }

    @Test
    void aChangeFromWhichNothingFollowsIsNotCalledDetection() {
        before();
        histories.pod(50_000, "aeterna/postgres-1", "u1", 0, "StatefulSet/x", false, false);
        assertThat(split(56))
                .hasToString(
                        "no failover was observed, and the first change came after 40.1 s: postgres-1 was not Ready");
    }

    @Test
    void othersAndWhatComesAfterTheOutageAreNoSigns() {
        before().route(11, "other", "qdrant-2").route(17, "postgres-rw", "postgres-2");
        role(11, "postgres", "postgres-1", "primary", "replica").role(12, "qdrant", "qdrant-0", "follower", "");
        lock(12, "postgres-1");
        histories.pod(11_000, "aeterna/api-1", "u9", 0, "ReplicaSet/x", false, true);
        assertThat(split(16).shares()).hasSize(1);
    }

    @Test
    void theSharesAreTheWholeOutage() {
        before().lock(31, "postgres-2").route(30, "postgres-rw", "postgres-2");
        role(29, "postgres", "postgres-2", "primary", "");
        var shares = split(33).shares().stream().map(Share::took).toList();
        assertThat(shares).noneMatch(Duration::isNegative);
        assertThat(shares.stream().reduce(Duration.ZERO, Duration::plus)).isEqualTo(Duration.ofNanos(at(23.1)));
    }

    @Test
    void anOutageWithoutAnActOrAnEndIsNotSplit() {
        assertThat(Attribution.of(histories.history(), dark(16))).isEmpty();
        before();
        var open = new Outage("w", at(9.9), at(40), Duration.ofSeconds(30), Duration.ZERO, true, false);
        assertThat(Attribution.of(histories.history(), open)).isEmpty();
        assertThat(Attribution.of(histories.history())).isEmpty();
    }

    /** All leaders are known before the act; Qdrant's is on another node than PostgreSQL's, which is hit. */
    private AttributionTest rolesBefore() {
        role(2, "postgres", "postgres-1", "primary", "").role(2, "postgres", "postgres-2", "replica", "");
        return role(2, "qdrant", "qdrant-0", "leader", "").role(2, "qdrant", "qdrant-2", "follower", "");
    }

    @Test
    void anotherComponentsElectionEndsNoStage() {
        rolesBefore().before().lock(31, "postgres-2");
        role(15, "qdrant", "qdrant-2", "leader", "follower").role(32, "postgres", "postgres-2", "primary", "replica");
        var promoted = split(33).shares().stream()
                .filter(share -> share.stages().contains(Stage.PROMOTE))
                .toList();
        assertThat(promoted).extracting(Share::end).containsExactly("postgres-2 is postgres: primary, was replica");
    }

    @Test
    void withoutAnElectionOfItsOwnNoneIsSaidToHaveEnded() {
        rolesBefore().before();
        role(15, "qdrant", "qdrant-2", "leader", "follower");
        assertThat(split(33).shares()).hasSize(1);
    }

    /** The node that fails has PostgreSQL's primary and Qdrant's leader. */
    @Test
    void ofTwoThatFailedTogetherAClientWaitsForTheOneItTalksToOrElseForTheLast() {
        rolesBefore();
        histories.pod(3_000, "aeterna/qdrant-0", "u2", 0, "StatefulSet/q", true, false);
        before();
        role(15, "qdrant", "qdrant-2", "leader", "follower").role(32, "postgres", "postgres-2", "primary", "replica");
        var ends = Stream.of("qdrant write", "postgres write", "api write")
                .map(client ->
                        new Outage(client, at(9.9), at(33), Duration.ofNanos(at(23.1)), Duration.ZERO, false, false))
                .map(outage -> Attribution.of(histories.history(), outage).orElseThrow())
                .map(split -> split.shares().get(0).end());
        assertThat(ends)
                .containsExactly(
                        "qdrant-2 is qdrant: leader, was follower",
                        "postgres-2 is postgres: primary, was replica",
                        "postgres-2 is postgres: primary, was replica");
    }

    @Test
    void aLeaseThatRanOutUnnoticedEndsNoStage() {
        before();
        histories.pod(35_000, "aeterna/postgres-1", "u1", 0, "StatefulSet/x", false, false);
        lock(56, "postgres-2");
        assertThat(words(split(60))).startsWith("detect 25100", "decide 21000");
        assertThat(split(60).dominant().end()).isEqualTo("postgres-1 was not Ready");
    }

    @Test
    void ofTwoLeasesThatWereLostTheLaterOneDecides() {
        histories.add(new Entry.LockSeen(at(1), "operator", "operator-1", TTL));
        before();
        histories.add(new Entry.LockSeen(at(25), "operator", "operator-2", TTL));
        lock(31, "postgres-2");
        assertThat(split(35).shares()).extracting(Share::end).contains("postgres-2 holds the lease");
    }

    @Test
    void anOutageThatCameWithHealingHasNoStagesOfTheFault() {
        before();
        histories.add(new Entry.Healed(at(55.6)));
        var second = new Outage("api write", at(55.4), at(99), Duration.ofMillis(43_600), Duration.ZERO, false, false);
        assertThat(Attribution.of(histories.history(), second)).isEmpty();
        assertThat(Attribution.of(histories.history(), dark(99))).isPresent();
    }

    @Test
    void whatServicesDoWhenTheNodeIsBackEndsNoStage() {
        route(1, "postgres-r", "postgres-1", "postgres-2")
                .route(1, "headless", "postgres-1", "postgres-2")
                .before();
        route(20, "postgres-r", "postgres-2").route(20, "postgres-rw");
        histories.add(new Entry.Healed(at(70)));
        route(72, "headless", "postgres-2").route(75, "postgres-rw", "postgres-1");
        assertThat(split(99).shares())
                .extracting(Share::end)
                .containsExactly("postgres-r routes to postgres-2", "api write was answered");
    }

    @Test
    void aSuccessorIsPublishedAfterHealingToo() {
        before();
        histories.add(new Entry.Healed(at(30)));
        route(35, "postgres-rw", "postgres-2");
        assertThat(split(40).shares()).extracting(Share::end).contains("postgres-rw routes to postgres-2");
    }

    @ParameterizedTest
    @CsvSource({"pinned, true, false", "announce-1, false, false", "pinned, false, true"})
    void aServiceThatNoClientUsesEndsNoStage(String service, boolean clientUsesGroup, boolean endsStage) {
        histories.add(new Entry.RouteSeen(at(1), "group", List.of("postgres-1", "postgres-2"), clientUsesGroup));
        route(1, service, "postgres-1");
        histories.act(10_000).pod(10_300, "aeterna/postgres-1", "u1", 0, "StatefulSet/x", false, true);
        route(10.4, service).route(10.4, "group", "postgres-2").route(13, service, "postgres-1");
        assertThat(split(16).shares().get(1).end())
                .isEqualTo(
                        endsStage
                                ? service + " routes to postgres-1 again, without a failover"
                                : "group routes to postgres-2");
    }

    @Test
    void droppingADeadMemberDoesNotEndTheElection() {
        route(1, "all", "postgres-1", "postgres-2").before();
        histories.pod(10_100, "aeterna/postgres-1", "u1", 0, "StatefulSet/x", false, true);
        route(10.2, "all", "postgres-2").role(21, "postgres", "postgres-2", "primary", "replica");

        assertThat(words(split(22)))
                .containsExactly("detect 200", "decide + promote 10900", "publish endpoints + reconnect 1000");
    }
}
