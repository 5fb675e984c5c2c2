package aeterna.chaos.custom.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.cluster.state.EndpointSliceStatus;
import aeterna.chaos.cluster.state.EndpointSliceStatus.ReadyEndpoint;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelayedRoutesTest implements UserProgram, UserProgram.RunningProgram {
    private final FakeCluster cluster = new FakeCluster();
    private final BlockingQueue<String> opened = new LinkedBlockingQueue<>();
    private ProgramListener relay;
    private int running;

    @Override
    public RunningProgram start(ProgramListener listener) {
        relay = listener;
        running++;
        return this;
    }

    @Override
    public void send(String line) {
        if (line.startsWith("open")) {
            opened.add(line.replaceFirst(".* ", ""));
        }
    }

    @Override
    public void close() {
        running--;
    }

    private static PodStatus pod(String name, String address, boolean ready) {
        return new PodStatus(
                "shop", name, "node-1", "Running", ready, false, address, 0, address, Map.of("app", "db"), "", "");
    }

    private void service(String name, String spec) {
        cluster.objects.put("Service/" + name, "{metadata: {name: " + name + "}, spec: {" + spec + "}}");
    }

    @BeforeEach
    void deploy() {
        cluster.pods.put("db-0", pod("db-0", "10.42.0.1", false));
        cluster.pods.put("db-1", pod("db-1", "10.42.0.2", true));
        service("db", "clusterIP: None, selector: {app: db}");
        service("shop", "clusterIP: None, selector: {app: db}, publishNotReadyAddresses: true");
        service("front", "clusterIP: 10.43.0.5");
        service("outside", "type: ExternalName, externalName: db.invalid");
        service("manual", "clusterIP: None");
        cluster.slices.add(slice("db", new ReadyEndpoint("10.42.0.2", "db-1")));
        cluster.slices.add(
                slice("shop", new ReadyEndpoint("10.42.0.1", "db-0"), new ReadyEndpoint("10.42.0.2", "10-42-0-2")));
        cluster.slices.add(
                slice("manual", new ReadyEndpoint("10.42.0.1", "alias"), new ReadyEndpoint("192.0.2.1", "far")));
    }

    private static EndpointSliceStatus slice(String service, ReadyEndpoint... ready) {
        return new EndpointSliceStatus(service + "-abcde", service, List.of(ready));
    }

    @ParameterizedTest
    @CsvSource({
        "10.42.0.1,10.42.0.1",
        "db-0,",
        "db-0.db,",
        "db-1.front,",
        "db-1.shop.shop,",
        "db-1.shop.pod,",
        "far.manual,",
        "alias.manual,10.42.0.1",
        "manual,10.42.0.1",
        "db-0.shop,10.42.0.1",
        "10-42-0-2.shop,10.42.0.2",
        "db-1.db,10.42.0.2",
        "db-1.db.shop,10.42.0.2",
        "db-0.shop.shop.svc,10.42.0.1",
        "DB-1.db.shop.svc.cluster.local.,10.42.0.2",
        "10-42-0-1.shop.pod.cluster.local,10.42.0.1",
        "db.shop,10.42.0.2",
        "front,10.43.0.5",
        "10.43.0.5,10.43.0.5",
        "10.42.0.9,",
        "10-42-0-9.shop.pod,",
        "localhost,",
        "None,",
        "outside,",
        "db-0.invalid,",
        "db-1.db.other.svc,",
        "'',"
    })
    void resolvesOnlyPodsAndServices(String host, String address) {
        try (var hosts = new NamespaceHosts(cluster, "shop", Runnable::run)) {
            assertThat(hosts.resolve(host).orElse(null)).isEqualTo(address);
        }
    }

    @Test
    void takesTurnsBehindAHeadlessServiceAndFindsNewServices() {
        try (var hosts = new NamespaceHosts(cluster, "shop", Runnable::run)) {
            assertThat(List.of(hosts.resolve("shop"), hosts.resolve("shop"))).doesNotHaveDuplicates();
            service("late", "clusterIP: 10.43.0.6");
            cluster.listener.seen(pod("db-2", "10.42.0.3", true));
            assertThat(hosts.resolve("late")).contains("10.43.0.6");
        }
    }

    private String reached(InetSocketAddress route) throws Exception {
        assertThat(route.getAddress().isLoopbackAddress()).isTrue();
        new Socket(route.getAddress(), route.getPort()).close();
        return opened.take();
    }

    @Test
    void aRouteFollowsAReplacedPod() throws Exception {
        try (var routes = new RelayedRoutes(cluster, "shop", this)) {
            assertThatThrownBy(() -> routes.route("db-0.db", 9092)).isInstanceOf(UnknownHostException.class);
            cluster.sliceListener.seen(slice("db", new ReadyEndpoint("10.42.0.1", "db-0")));
            var route = routes.route("db-0.db", 9092);
            assertThat(reached(route)).isEqualTo("10.42.0.1:9092");
            cluster.listener.gone(cluster.pods.get("db-0"));
            assertThatThrownBy(() -> routes.route("db-0.db", 9092)).isInstanceOf(UnknownHostException.class);
            cluster.listener.seen(pod("db-0", "10.42.0.7", true));
            cluster.sliceListener.seen(slice("db", new ReadyEndpoint("10.42.0.7", "db-0")));
            assertThat(reached(route)).isEqualTo("10.42.0.7:9092");
            cluster.sliceListener.seen(slice("db"));
            assertThatThrownBy(() -> routes.route("db-0.db", 9092)).isInstanceOf(UnknownHostException.class);
        }
        assertThat(running).isZero();
        assertThat(cluster.listener).isNull();
        assertThat(cluster.sliceListener).isNull();
    }

    @Test
    void aRelayThatEndedIsReplacedAndReported() throws Exception {
        try (var routes = new RelayedRoutes(cluster, "shop", this)) {
            assertThat(routes.check()).isEmpty();
            routes.route("front", 80);
            var check = routes.check().orElseThrow();
            relay.exited(137);
            assertThat(reached(routes.route("front", 80))).isEqualTo("10.43.0.5:80");
            assertThat(check.look().steady()).isFalse();
            assertThat(check.look().steady()).isTrue();
        }
    }
}
