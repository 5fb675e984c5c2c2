package aeterna.chaos.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.Healing;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.journal.ResidueAudit;
import aeterna.chaos.junit.OnTestbed;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.testbed.Residue;
import aeterna.chaos.time.Timekeeper;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One trace of every kind is planted on the real testbed: each must be found, and an untouched testbed must show none. */
@OnTestbed
class ResidueAuditIT {
    /** A machine that is switched on again is Ready, and rid of its taints, within half a minute. */
    private static final Duration CLEAN = Duration.ofSeconds(90);

    private static final String POLICY = """
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: chaos-planted, namespace: default, labels: {%s: planted}}
        spec: {podSelector: {matchLabels: {nobody: is-called-so}}, policyTypes: [Ingress]}
        """.formatted(Mark.LABEL);

    private final DockerEngine dockerEngine = DockerEngine.ofProcess();
    private final List<Runnable> removals = new ArrayList<>();

    @AfterEach
    void removeAll() {
        Collections.reverse(removals);
        var failed = new ArrayList<Throwable>();
        for (var removal : removals) {
            try {
                removal.run();
            } catch (RuntimeException | AssertionError stays) {
                failed.add(stays);
            }
        }
        removals.clear();
        assertThat(failed).isEmpty();
    }

    @Test
    void everyKindOfTraceIsFoundAndAnUntouchedTestbedHasNone(Testbed testbed, @TempDir Path scratch) throws Exception {
        var residueAudit = new ResidueAudit(testbed);
        assertThat(Timekeeper.system().eventually(CLEAN, Duration.ofMillis(100), residueAudit::look, List::isEmpty))
                .as("an untouched testbed; now %s", residueAudit.look())
                .isPresent();

        inNode(
                testbed,
                "tc qdisc add dev eth0 root handle ae7e: tbf rate 1gbit burst 1mbit latency 400ms",
                "tc qdisc del dev eth0 root");
        inNode(
                testbed,
                "iptables -A INPUT -p tcp --dport 9 -m comment --comment '" + Mark.WORD + ": planted' -j DROP",
                "iptables -D INPUT -p tcp --dport 9 -m comment --comment '" + Mark.WORD + ": planted' -j DROP");
        inNode(testbed, "ip route add blackhole 203.0.113.0/24", "ip route del blackhole 203.0.113.0/24");
        inNode(
                testbed,
                "sleep 601 & kill -STOP $!; echo $! >/run/planted-stopped",
                "kill -KILL $(cat /run/planted-stopped)");
        inNode(
                testbed,
                "cp /bin/sleep /opt/" + Mark.WORD + "-planted; /opt/" + Mark.WORD
                        + "-planted 602 & echo $! >/run/planted-process",
                "kill -KILL $(cat /run/planted-process); rm /opt/" + Mark.WORD + "-planted");
        inNode(
                testbed,
                "mkdir -p /var/lib/rancher/k3s/storage/planted; truncate -s 1M /var/lib/rancher/k3s/storage/planted/"
                        + Mark.FILE + "planted",
                "rm -r /var/lib/rancher/k3s/storage/planted");
        copyEmptyFileSystem(testbed, scratch.resolve("planted.img"));
        inNode(
                testbed,
                // A container's /dev lacks the loop devices that were created after its start.
                "for n in $(seq 0 255); do [ -e /dev/loop$n ] || mknod /dev/loop$n b 7 $n; done; "
                        + "mkdir /run/planted; mount -o loop /opt/planted.img /run/planted",
                "umount /run/planted; rmdir /run/planted");
        inNode(
                testbed,
                group("freezer") + "mkdir $group/planted; sleep 604 & echo $! >$group/planted/cgroup.procs; "
                        + byVersion(
                                "echo 1 >$group/planted/cgroup.freeze", "echo FROZEN >$group/planted/freezer.state"),
                group("freezer")
                        + byVersion("echo 0 >$group/planted/cgroup.freeze", "echo THAWED >$group/planted/freezer.state")
                        + "kill -KILL $(cat $group/planted/cgroup.procs); sleep 0.5; rmdir $group/planted");
        inNode(
                testbed,
                group("cpu") + byVersion("echo 100000 >$group/cpu.max", "echo 100000 >$group/cpu.cfs_quota_us"),
                group("cpu") + byVersion("echo max >$group/cpu.max", "echo -1 >$group/cpu.cfs_quota_us"));
        testbed.cluster().apply(POLICY);
        removals.add(() -> run(testbed, "node-0", "kubectl delete networkpolicy chaos-planted"));
        onServer(testbed, "kubectl cordon node-1", "kubectl uncordon node-1");
        onServer(testbed, "kubectl taint node node-1 planted=yes:NoSchedule", "kubectl taint node node-1 planted-");
        removals.add(() -> Healing.of(testbed.machines()).heal());
        testbed.machines().cutOff(List.of("node-2"));
        testbed.machines().freeze(List.of("node-2"));
        testbed.machines().powerOff(List.of("node-3"));

        var found = residueAudit.look();
        System.out.println(found);
        assertThat(found).extracting(Residue::kind).contains(Residue.Kind.values());
        for (var kind : List.of(
                Residue.Kind.QUEUE,
                Residue.Kind.FILTER,
                Residue.Kind.ROUTE,
                Residue.Kind.STOPPED,
                Residue.Kind.PROCESS,
                Residue.Kind.FILE,
                Residue.Kind.MOUNT,
                Residue.Kind.LIMIT,
                Residue.Kind.CORDON)) {
            assertThat(found)
                    .filteredOn(trace -> trace.kind() == kind)
                    .as("where %s was planted", kind)
                    .extracting(Residue::where)
                    .containsOnly("node-1");
        }

        removeAll();
        assertThat(Timekeeper.system().eventually(CLEAN, Duration.ofMillis(100), residueAudit::look, List::isEmpty))
                .as("everything is removed; now %s", residueAudit.look())
                .isPresent();
    }

    /** Node images have no mkfs, so the host formats the file. */
    private void copyEmptyFileSystem(Testbed testbed, Path image) throws Exception {
        var mkfs = new ProcessBuilder("/sbin/mkfs.ext4", "-q", image.toString(), "4M")
                .redirectErrorStream(true)
                .start();
        var output = new String(mkfs.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(mkfs.waitFor()).as(output).isZero();
        dockerEngine
                .client()
                .copyArchiveToContainerCmd(NodeContainer.name(testbed.name(), "node-1"))
                .withHostResource(image.toString())
                .withRemotePath("/opt")
                .exec();
        removals.add(() -> run(testbed, "node-1", "rm /opt/" + image.getFileName()));
    }

    /** Finds the node's own control group in the host's tree; version 1 has a tree for each controller. */
    private static String group(String controller) {
        return byVersion(
                "group=/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/1/cgroup)",
                "group=/sys/fs/cgroup/%1$s$(sed -n 's/^[0-9]*:%1$s:\\(.*\\)/\\1/p' /proc/1/cgroup)"
                        .formatted(controller));
    }

    /** One command or the other, by the version of control groups that the machine has. */
    private static String byVersion(String two, String one) {
        return "if [ -e /sys/fs/cgroup/cgroup.controllers ]; then " + two + "; else " + one + "; fi; ";
    }

    private void inNode(Testbed testbed, String plant, String remove) {
        run(testbed, "node-1", plant);
        removals.add(() -> run(testbed, "node-1", remove));
    }

    private void onServer(Testbed testbed, String plant, String remove) {
        run(testbed, "node-0", plant);
        removals.add(() -> run(testbed, "node-0", remove));
    }

    private void run(Testbed testbed, String node, String script) {
        var container = NodeContainer.name(testbed.name(), node);
        DockerEngine.ask("plant in " + node, () -> {
            var out = new StringBuilder();
            var exec = dockerEngine
                    .client()
                    .execCreateCmd(container)
                    .withAttachStdout(true)
                    .withAttachStderr(true)
                    // Not even what stays in the background keeps its streams open.
                    .withCmd(
                            "sh",
                            "-c",
                            "sh -ec \"$1\" >/run/planted.log 2>&1 </dev/null || { cat /run/planted.log; exit 1; }",
                            "sh",
                            script)
                    .exec();
            dockerEngine
                    .client()
                    .execStartCmd(exec.getId())
                    .exec(new ResultCallback.Adapter<Frame>() {
                        @Override
                        public void onNext(Frame frame) {
                            out.append(new String(frame.getPayload(), StandardCharsets.UTF_8));
                        }
                    })
                    .awaitCompletion();
            var code = dockerEngine.client().inspectExecCmd(exec.getId()).exec().getExitCodeLong();
            assertThat(code).as("%s in %s: %s", script, node, out).isZero();
            return Arrays.asList(script);
        });
    }
}
