package aeterna.chaos.fakes;

import aeterna.chaos.cluster.ClusterObjects;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.PodProcesses;
import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Prober.ProbeResult;
import aeterna.chaos.cluster.Strain;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.Traffic;
import aeterna.chaos.cluster.Volumes;
import aeterna.chaos.cluster.state.Eviction;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodParts;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.model.testbed.Machine.Power;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A cluster of three zones in memory alone, whose looks follow from its acts: six workers, and on each of them one pod with
 * two containers and a volume of its own. Its acts can be sabotaged; its ways back and its looks never are.
 */
@SuppressWarnings("this-escape") // The parts only store the reference.
public class FakeWorld extends QuietCluster implements Prober, Volumes {
    /** What becomes of acts. */
    public enum Sabotage {
        NONE,
        /** Nothing happens, and the act returns as if it had. */
        NOTHING,
        /** It happens to another target. */
        ELSEWHERE,
        /** It happens on the first node that any act reaches, and nowhere else. */
        PARTLY,
        /** It happens to the first of several, and then the act dies. */
        HALF
    }

    public static final long VOLUME = 64L << 20;
    public static final long MEMORY_LIMIT = 512L << 20;
    private static final String NAMESPACE = "aeterna";
    private static final int WORKERS = 6;

    public Sabotage sabotage = Sabotage.NONE;

    /** What waits in the receive queue of a server. */
    public int unreadBytes = 1;

    public Set<Capability> capabilities = EnumSet.allOf(Capability.class);
    public final Map<String, Eviction> refusals = new HashMap<>();

    /** What becomes of a held connection when its node loses power. */
    public Reached afterPowerOff = Reached.CONNECTED;

    public int cpuLimit = 200;
    final FakeClocks clocks = new FakeClocks(this);

    /** The tag of each failed pod, by UID. */
    final Map<String, String> failed = new TreeMap<>();

    public final Set<String> unready = new TreeSet<>();
    public Path kubeconfig = Path.of("none");

    /** Gives the testbed a kubeconfig in that directory, which Helm and commands need. */
    public void writeKubeconfig(Path directory) throws IOException {
        kubeconfig = Files.writeString(
                directory.resolve("kubeconfig"),
                "{current-context: only, contexts: [{name: only, context: {cluster: one, user: admin}}]}");
    }

    public final FakeDisks disks = new FakeDisks(this);

    final Map<String, Power> power = new TreeMap<>();
    public final FakeObjects storedObjects = new FakeObjects();
    final Set<String> stoppedKubelets = new TreeSet<>();
    final Set<String> cutOff = new TreeSet<>();
    private final Set<String> cordoned = new TreeSet<>();
    private final Map<String, PodStatus> pods = new TreeMap<>();
    private final Map<String, String> claims = new TreeMap<>();
    private final FakeEngine engine = new FakeEngine(this);
    private final FakeProcesses processes = new FakeProcesses(this);
    private final FakeNetwork network = new FakeNetwork(this);
    private final FakeStrain strain = new FakeStrain(this, power.keySet());
    private final Set<Place> filled = new TreeSet<>();
    private final Set<String> emptied = new TreeSet<>();
    final Set<String> takenBack = new TreeSet<>();
    private String firstNode = "";
    private int incarnation;

    public FakeWorld() {
        for (int n = 0; n <= WORKERS; n++) {
            power.put("node-" + n, Power.ON);
        }
        for (int n = 1; n <= WORKERS; n++) {
            place("app-" + n, "node-" + n);
            claims.put("data-app-" + n, "claim-" + n);
        }
        pods.put(
                "dns", pod("kube-system", "dns", "node-1", "uid-dns", "10.42.1.53", Map.of("k8s-app", "kube-dns"), ""));
    }

    /** One more pod, Ready. */
    public void add(String name, String node, Map<String, String> labels, String owner) {
        var address = "10.42." + number(node) + "." + (10 + pods.size());
        pods.put(name, pod(NAMESPACE, name, node, "uid-" + name, address, labels, owner));
    }

    /** Gives a pod its PersistentVolumeClaim. */
    public void addClaim(String pod) {
        claims.put("data-" + pod, "claim-" + pod);
    }

    private void place(String name, String node) {
        var uid = "uid-" + name + "-" + incarnation++;
        pods.put(name, pod(NAMESPACE, name, node, uid, "10.42." + number(node) + ".9", Map.of(), "StatefulSet/app"));
    }

    private static PodStatus pod(
            String namespace,
            String name,
            String node,
            String uid,
            String address,
            Map<String, String> labels,
            String owner) {
        return new PodStatus(namespace, name, node, "Running", true, false, uid, 0, address, labels, owner, "");
    }

    private static int number(String node) {
        return Integer.parseInt(node.substring("node-".length()));
    }

    /** Everything that a fault can change, in words: equal words mean an equal world. */
    public String state() {
        return "power " + power + ", cut off " + cutOff + ", cordoned " + cordoned + ", " + processes + ", " + network
                + ", " + strain + ", filled " + filled + ", " + disks + ", kubelets " + stoppedKubelets + ", failed "
                + failed + ", clocks " + clocks.skewed;
    }

    /** Ends all damage behind everybody's back. */
    public void endEarly() {
        power.replaceAll((node, was) -> Power.ON);
        List.of(cutOff, cordoned, filled, disks.stalled, stoppedKubelets).forEach(Collection::clear);
        failed.clear();
        clocks.skewed.clear();
        processes.thawAll();
        network.endAll();
        strain.endAll();
    }

    /** Kubelets kill all containers and start them again. */
    public void restartContainers() {
        pods.values().forEach(processes::restart);
    }

    public Topology topology() {
        var nodes = new ArrayList<Node>();
        nodes.add(new Node("node-0", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()));
        for (int n = 1; n <= WORKERS; n++) {
            nodes.add(new Node(
                    "node-" + n,
                    Node.NodeRole.WORKER,
                    Map.of(Zone.LABEL, "zone-" + (char) ('a' + (n - 1) / 2)),
                    List.of()));
        }
        return new Topology("fake", 6443, nodes, List.of());
    }

    // What sabotage does to an act's targets.

    <T> Duration act(Collection<T> targets, UnaryOperator<T> elsewhere, Consumer<T> deed) {
        var all = List.copyOf(targets);
        switch (sabotage) {
            case NONE -> all.forEach(deed);
            case NOTHING -> {
                // That is the sabotage.
            }
            case ELSEWHERE -> all.forEach(target -> deed.accept(elsewhere.apply(target)));
            case PARTLY -> {
                firstNode = firstNode.isEmpty() ? node(all.get(0)) : firstNode;
                all.stream().filter(target -> node(target).equals(firstNode)).forEach(deed);
            }
            case HALF -> {
                all.stream().limit(1).forEach(deed);
                throw new IllegalStateException("killed in the middle of the act");
            }
        }
        return Duration.ofMillis(all.size() - 1L);
    }

    /** Where a target of whatever kind is: those with a name have their node's number in it. */
    private static String node(Object target) {
        if (target instanceof Map.Entry<?, ?> entry) {
            return node(entry.getKey());
        }
        return target instanceof Place place
                ? place.node()
                : "node-" + target.toString().substring(target.toString().lastIndexOf('-') + 1);
    }

    /** Two nodes on: always another zone. */
    static String otherNode(String node) {
        return "node-" + ((number(node) + 1) % WORKERS + 1);
    }

    Place otherPlace(Place place) {
        var node = otherNode(place.node());
        return place.podUid().isEmpty() ? Place.of(node) : new Place(node, on(node).uid());
    }

    private PodStatus on(String node) {
        return pods.values().stream()
                .filter(pod -> pod.node().equals(node) && pod.namespace().equals(NAMESPACE))
                .findFirst()
                .orElseThrow();
    }

    static String address(String node) {
        return "10.0.0." + (100 + number(node));
    }

    /** The pod is replaced by another one, as its owner does. */
    void gone(String uid) {
        pods.values().stream().filter(pod -> pod.uid().equals(uid)).findFirst().ifPresent(pod -> {
            pods.remove(pod.name());
            processes.thaw(new Place(pod.node(), uid));
            filled.remove(new Place(pod.node(), uid));
            var node = cordoned.contains(pod.node())
                    ? power.keySet().stream()
                            .filter(other -> !other.equals("node-0") && !cordoned.contains(other))
                            .reduce((one, next) -> next)
                            .orElse("node-0")
                    : pod.node();
            place(pod.name(), node);
            claims.putIfAbsent("data-" + pod.name(), "claim-new-" + incarnation);
        });
    }

    // Cluster

    @Override
    public ClusterObjects objects() {
        return storedObjects;
    }

    @Override
    public List<NodeStatus> nodes() {
        return power.entrySet().stream()
                .map(node -> new NodeStatus(
                        node.getKey(),
                        node.getValue() == Power.ON && !cutOff.contains(node.getKey()),
                        "KubeletReady",
                        address(node.getKey()),
                        "uid-" + node.getKey(),
                        Map.of(),
                        cordoned.contains(node.getKey()),
                        "10.42." + number(node.getKey()) + ".0/24"))
                .toList();
    }

    @Override
    public List<PodStatus> pods() {
        return pods.values().stream()
                .map(pod -> new PodStatus(
                        pod.namespace(),
                        pod.name(),
                        pod.node(),
                        pod.phase(),
                        !unready.contains(pod.name()),
                        pod.terminating(),
                        pod.uid(),
                        processes.restarts(pod.uid()),
                        pod.address(),
                        failed.containsKey(pod.uid()) ? Map.of(Mark.LABEL, failed.get(pod.uid())) : pod.labels(),
                        pod.owner(),
                        pod.notReadyReason()))
                .toList();
    }

    @Override
    public void failPod(PodStatus pod, String tag) {
        act(List.of(new Place(pod.node(), pod.uid())), this::otherPlace, place -> failed.put(place.podUid(), tag));
    }

    @Override
    public void restorePods(String tag) {
        failed.values().removeIf(tag::equals);
    }

    @Override
    public void cordon(String node, boolean on) {
        if (on) {
            act(List.of(node), FakeWorld::otherNode, cordoned::add);
        } else {
            cordoned.remove(node);
        }
    }

    @Override
    public Eviction dryRunEvict(String namespace, String pod, String uid) {
        return refusals.getOrDefault(pod, new Eviction(Eviction.Decision.ACCEPTED, ""));
    }

    @Override
    public Eviction evict(String namespace, String pod, String uid) {
        var answer = dryRunEvict(namespace, pod, uid);
        if (answer.accepted()) {
            act(List.of(pod), FakeWorld::otherPod, name -> gone(pods.get(name).uid()));
        }
        return answer;
    }

    @Override
    public void restart(String namespace, String deployment) {
        var old = pods.values().stream()
                .filter(pod -> pod.controller().equals(deployment))
                .map(PodStatus::name)
                .toList();
        act(old, FakeWorld::otherPod, name -> gone(pods.get(name).uid()));
    }

    /** Every pod has a database of one table, the same for all of one owner; emptied, it is in another file. */
    @Override
    public String exec(String namespace, String pod, String... command) {
        if (command[command.length - 1].startsWith("truncate ")) {
            var replicas = pods.values().stream()
                    .filter(other -> other.owner().equals(pods.get(pod).owner()))
                    .map(PodStatus::name)
                    .toList();
            act(replicas, name -> "another table", emptied::add);
        }
        return emptied.contains(pod) ? "2" : "1";
    }

    private static String otherPod(String name) {
        return "app-" + number(otherNode("node-" + name.substring("app-".length())));
    }

    @Override
    public Optional<PodParts> parts(String namespace, String pod) {
        return Optional.ofNullable(pods.get(pod))
                .map(found ->
                        new PodParts(found.uid(), processes.ids(found), Map.of("/data", "data-" + pod), Map.of()));
    }

    @Override
    public Optional<String> claimUid(String namespace, String claim) {
        return Optional.ofNullable(claims.get(claim));
    }

    @Override
    public void deleteClaim(String namespace, String claim, String uid) {
        act(List.of(claim), name -> "data-" + otherPod(name.substring("data-".length())), claims::remove);
    }

    @Override
    public void deletePod(String namespace, String pod, String uid, Optional<Duration> grace) {
        if (pods.get(pod).uid().equals(uid)) {
            act(List.of(pod), FakeWorld::otherPod, name -> gone(pods.get(name).uid()));
        }
    }

    // Prober

    @Override
    public List<ProbeResult> reach(List<Dial> attempts) {
        return attempts.stream().map(network::reach).toList();
    }

    @Override
    public HeldConnections hold(List<Dial> attempts) {
        var open =
                attempts.stream().filter(one -> network.reach(one).answered()).toList();
        return new HeldConnections() {
            @Override
            public List<Reached> states() {
                return attempts.stream().map(this::state).toList();
            }

            private Reached state(Dial attempt) {
                if (!open.contains(attempt)) {
                    return Reached.TIMEOUT;
                }
                return network.reach(attempt).answered() ? Reached.CONNECTED : afterPowerOff;
            }

            @Override
            public void close() {}
        };
    }

    /** An autoscaler takes the pod back, and no other takes its place. */
    public void takeBack(String name) {
        takenBack.add(pods.remove(name).uid());
    }

    // Volumes

    @Override
    public Room look(Place pod, String path) {
        var full = filled.contains(pod);
        return new Room(VOLUME, full ? 0 : VOLUME / 2, true);
    }

    @Override
    public void fill(Place pod, String path, long atMostBytes) {
        act(List.of(pod), this::otherPlace, filled::add);
    }

    @Override
    public void empty(Place pod, String path) {
        filled.remove(pod);
    }

    /** Its machines. */
    public Machines machines() {
        return engine;
    }

    /** What its kernels run. */
    public PodProcesses podProcesses() {
        return processes;
    }

    /** Its packets. */
    public Traffic traffic() {
        return network;
    }

    /** What its machines use. */
    public Strain strain() {
        return strain;
    }

    /** A testbed of this world that can do everything. */
    public Testbed testbed() {
        return new WorldTestbed(this);
    }
}
