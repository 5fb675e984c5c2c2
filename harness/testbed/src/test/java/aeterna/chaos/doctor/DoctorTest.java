package aeterna.chaos.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.doctor.Diagnosis.AutoFix;
import aeterna.chaos.doctor.Diagnosis.State;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.image.GoToolchain;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.model.Progress;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorTest {
    @TempDir
    private Path root;

    private final FakePrograms programs =
            new FakePrograms().installed("go", "docker", "dockerd", "debootstrap", "apt-get", "python3");
    private final Map<String, String> environment = new HashMap<>();
    private String user = "root";

    @BeforeEach
    void machine() throws IOException {
        write("recipes/netops/image.yaml", "{about: a, go: [{module: ., package: ., output: netops}]}");
        write("recipes/netops/go.mod", "");
        write("recipes/netops/Dockerfile", "");
        write("proc/self/status", "CapBnd:\t000001ffffffffff\n");
        write("proc/sys/fs/inotify/max_user_instances", "8192\n");
        write("proc/sys/fs/inotify/max_user_watches", "1048576\n");
        write("proc/meminfo", "MemTotal: 24684084 kB\nMemAvailable:   20228064 kB\n");
        programs.prints("go env GOVERSION", "go1.27.5");
        programs.prints("docker version --format {{.Client", "28.2.2");
        programs.prints("docker version --format {{.Server", "20.10.24");
        programs.prints("docker info", root.toString());
        programs.prints("docker info --format {{.NCPU}}", "4 " + (16L << 30));
        programs.prints("docker context inspect", "default\nunix:///var/run/docker.sock");
    }

    @Test
    void aHealthyMachineLacksNothing() {
        assertThat(examine())
                .allSatisfy(diagnosis ->
                        assertThat(diagnosis.state()).as("%s", diagnosis).isIn(State.OK, State.WARNING));
        assertThat(state("memory")).isEqualTo(State.OK);
        assertThat(fixes()).isEmpty();
    }

    @Test
    void whatIsMissingIsInstalledInOneGoAndBeforeWhatNeedsIt() {
        programs.removed("docker", "debootstrap", "go");
        assertThat(fixes())
                .containsExactly(
                        new AutoFix.Packages(List.of(
                                "golang-go",
                                "docker.io",
                                "containerd",
                                "runc",
                                "iptables",
                                "debootstrap",
                                "mmdebstrap")),
                        new AutoFix.Toolchain(),
                        new AutoFix.StartEngine());
    }

    @Test
    void aSmallEngineIsSeenOnALargeHost() {
        programs.prints("docker image inspect", "sha256:1")
                .prints("docker run", "{cpus: 1, memory_available: 2e9, disk_free: 1e9}");
        assertThat(List.of(state("CPUs"), state("memory"), state("Docker disk")))
                .containsExactly(State.WARNING, State.WARNING, State.MISSING);
    }

    @ParameterizedTest
    @CsvSource({
        "/usr/sbin/mysqld, enforce, 1",
        "named, enforce, 1",
        "/usr/sbin/mysqld, complain, 0",
        "docker-default, enforce, 0"
    })
    void anEnforcedAppArmorProfileOfAServerIsAWarning(String name, String mode, int warnings) throws IOException {
        write("sys/kernel/security/apparmor/policy/profiles/p.1/name", name);
        write("sys/kernel/security/apparmor/policy/profiles/p.1/mode", mode);
        assertThat(examine())
                .filteredOn(one -> one.subject().equals("AppArmor"))
                .hasSize(warnings);
    }

    @Test
    void aClientWithoutAnEngineGetsOne() {
        programs.removed("dockerd");
        programs.fails("docker version --format {{.Server", "Cannot connect");
        assertThat(fixes())
                .containsExactly(
                        new AutoFix.Packages(List.of("docker.io", "containerd", "runc", "iptables")),
                        new AutoFix.StartEngine());
        environment.put("DOCKER_HOST", "tcp://elsewhere:2375");
        assertThat(state("Docker")).isEqualTo(State.OK);
    }

    @Test
    void aClientAloneIsEnoughForAnEngineThatAnswers() {
        programs.removed("dockerd");
        assertThat(fixes()).isEmpty();
    }

    @Test
    void aQuickLookStartsNoProgram() throws IOException {
        assertThat(doctor().seesTools()).isFalse();
        var socket = Files.createDirectories(root.resolve("var/run")).resolve("docker.sock");
        try (var engine = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            engine.bind(UnixDomainSocketAddress.of(socket));
            assertThat(doctor().seesTools()).isTrue();
            programs.removed("debootstrap");
            assertThat(doctor().seesTools()).isFalse();
        }
        assertThat(programs.commands("")).isEmpty();
    }

    @Test
    void aRunnerWithSudoInstallsNoDebootstrap() {
        user = "runner";
        environment.put("CI", "true");
        programs.installed("sudo").removed("debootstrap");
        assertThat(fixes()).isEmpty();
    }

    @Test
    void anInstallationNeverRemovesAPackage() {
        programs.installed("env").prints("apt-get", "").prints("env", "");
        new Installer(host(), toolchain(), root, Timekeeper.system())
                .apply(new AutoFix.Packages(List.of("docker.io")), Progress.none());
        assertThat(programs.commands("env")).singleElement().asString().contains("apt-get install", "--no-remove");
    }

    @Test
    void onlyTheFailedFixOfSomethingMissingIsFatal() {
        programs.fails("apt-get", "no network");
        var installer = new Installer(host(), toolchain(), root, Timekeeper.system());
        var fixes = List.<AutoFix>of(new AutoFix.Packages(List.of("python3-pip")));

        installer.apply(fixes, List.of(Diagnosis.warning("pip", "not installed", "")), Progress.none());
        assertThatThrownBy(() ->
                        installer.apply(fixes, List.of(Diagnosis.missing("pip", "not installed", "")), Progress.none()))
                .hasMessageContaining("apt-get");
    }

    @ParameterizedTest
    @CsvSource({"go1.9.7, MISSING", "go1.26.8, MISSING", "go1.27.0, OK", "go1.28rc1, OK"})
    void goMustBeNewEnough(String version, State state) {
        programs.prints("go env GOVERSION", version);
        assertThat(state("Go")).isEqualTo(state);
    }

    @Test
    void noModuleNeedsANewerGoThanTheDoctorAsksFor() throws IOException {
        try (var files = Files.walk(Path.of("images"))) {
            var needed = new TreeSet<Runtime.Version>();
            for (var module : files.filter(file -> file.endsWith("go.mod")).toList()) {
                Files.readAllLines(module).stream()
                        .filter(line -> line.startsWith("go "))
                        .forEach(line -> needed.add(Runtime.Version.parse(line.substring(3) + ".1")));
            }
            assertThat(needed.last()).hasToString(GoToolchain.OLDEST + ".0.1");
        }
    }

    @Test
    void anOldGoFetchesANewOne() {
        programs.prints("go env GOVERSION", "go1.19.8");
        assertThat(state("Go")).isEqualTo(State.MISSING);
        assertThat(fixes()).containsExactly(new AutoFix.Toolchain());
    }

    @Test
    void withoutTheRightNothingIsInstalled() {
        programs.removed("debootstrap");
        user = "somebody";
        assertThat(fixes()).isEmpty();
    }

    @Test
    void anOrdinaryUserGetsACurrentGoAndNothingElse() {
        user = "somebody";
        programs.removed("debootstrap");
        programs.prints("go env GOVERSION", "go1.22.2");
        assertThat(fixes()).containsExactly(new AutoFix.Toolchain());

        programs.removed("go");
        assertThat(fixes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"netops, WARNING, WARNING", "base, MISSING, WARNING", "opal, WARNING, MISSING"})
    void aBuildToolIsMissingOnlyForWhatWouldBeBuilt(String unbuilt, State debootstrap, State pip) {
        programs.removed("debootstrap", "python3");
        var recipes = Recipes.read(Path.of("images"));

        assertThat(new Doctor(host(), toolchain(), recipes, new TreeSet<>(), () -> List.of(recipes.get(unbuilt)))
                        .examine())
                .filteredOn(diagnosis -> List.of("debootstrap", "pip").contains(diagnosis.subject()))
                .extracting(Diagnosis::state)
                .containsExactly(debootstrap, pip);
    }

    @Test
    void aKernelWithoutTheBridgeFilterIsToldHowToGetIt() throws IOException {
        assertThat(state("br_netfilter")).as("on a machine that is no Linux").isEqualTo(State.OK);

        write("proc/sys/net/ipv4/ip_forward", "1");
        assertThat(state("br_netfilter")).isEqualTo(State.WARNING);
        assertThat(diagnosis("br_netfilter").remedy()).contains("sudo modprobe br_netfilter");

        write("proc/sys/net/bridge/bridge-nf-call-iptables", "0");
        assertThat(state("br_netfilter")).isEqualTo(State.OK);
    }

    @Test
    void fewInotifyInstancesAreRaised() throws IOException {
        write("proc/sys/fs/inotify/max_user_instances", "128\n");
        assertThat(state("fs.inotify.max_user_instances")).isEqualTo(State.WARNING);
        assertThat(fixes()).containsExactly(new AutoFix.KernelSetting("fs.inotify.max_user_instances", 8192));
    }

    @Test
    void namesTheEngineAndWhatFollowsFromWhereItIs() throws IOException {
        assertThat(diagnosis("Docker daemon").seen()).isEqualTo("20.10.24 at unix:///var/run/docker.sock");

        programs.prints("docker context inspect", "far\ntcp://build.example:2376\n/none");
        assertThat(state("Docker daemon")).isEqualTo(State.MISSING);
        environment.put("CHAOS_REMOTE_BIND_ADDRESS", "10.1.2.3");
        assertThat(state("Docker daemon")).isEqualTo(State.OK);
        assertThat(diagnosis("Docker daemon").seen())
                .contains("at tcp://build.example:2376 (the Docker context far)", "10.1.2.3");
        assertThat(examine())
                .extracting(Diagnosis::subject)
                .doesNotContain("ports", "cgroup", "fs.inotify.max_user_instances", "container privileges");

        programs.fails("docker version --format {{.Server", "Cannot connect");
        assertThat(fixes()).as("starting another engine here").isEmpty();
    }

    @Test
    void saysWhenTestcontainersIsToldToGoElsewhere() throws IOException {
        environment.put("HOME", root.toString());
        write(".testcontainers.properties", "docker.client.strategy=x\ntc.host=tcp\\://127.0.0.1\\:49152\n");
        assertThat(state("Docker daemon")).isEqualTo(State.MISSING);
        assertThat(diagnosis("Docker daemon").seen())
                .endsWith("Testcontainers is configured to use tcp://127.0.0.1:49152");
    }

    @Test
    void proxiesAreShownWithoutTheirPasswords() {
        environment.put("HTTPS_PROXY", "http://me:secret@corp_proxy.invalid:3128");
        assertThat(diagnosis("proxies").toString()).doesNotContain("secret");
        assertThat(diagnosis("proxies").seen()).isEqualTo("https via corp_proxy.invalid:3128");
        environment.put("HTTPS_PROXY", "http://me:secret@corp:secret");
        assertThat(state("proxies")).isEqualTo(State.MISSING);
        assertThat(diagnosis("proxies").toString()).doesNotContain("secret");
    }

    @Test
    void aRunningEngineIsNotTouched() throws IOException {
        write("proc/self/status", "CapBnd:\t000001fffeffffff\n");
        programs.prints("docker info --format {{.DefaultRuntime}}", "runc");
        assertThat(state("container privileges")).isEqualTo(State.MISSING);
        assertThat(fixes()).isEmpty();

        programs.prints("docker info --format {{.DefaultRuntime}}", "runc-without-sys-resource");
        assertThat(state("container privileges")).isEqualTo(State.OK);
    }

    @Test
    void podmanIsNotToldToBeDocker() throws IOException {
        programs.prints("docker version", "Server: linux/amd64/debian-12\n Podman Engine:\n  Version: 4.3.1");
        write("proc/self/status", "CapBnd:\t000001fffeffffff\n");
        assertThat(state("container privileges")).isEqualTo(State.WARNING);
        assertThat(diagnosis("container privileges").remedy()).contains("default_ulimits");
        assertThat(fixes()).isEmpty();

        assertThat(state("Podman cgroups")).isEqualTo(State.MISSING);
        write("sys/fs/cgroup/cgroup.controllers", "cpu");
        assertThat(state("Podman cgroups")).isEqualTo(State.OK);
    }

    private List<Diagnosis> examine() {
        return doctor().examine();
    }

    private Doctor doctor() {
        var recipes = Recipes.read(root.resolve("recipes"));
        return new Doctor(
                host(),
                toolchain(),
                recipes,
                new TreeSet<>(),
                () -> recipes.names().stream().map(recipes::get).toList());
    }

    private List<AutoFix> fixes() {
        return new Installer(host(), toolchain(), root, Timekeeper.system()).fixes(examine());
    }

    private State state(String subject) {
        return diagnosis(subject).state();
    }

    private Diagnosis diagnosis(String subject) {
        return examine().stream()
                .filter(diagnosis -> diagnosis.subject().equals(subject))
                .findFirst()
                .orElseThrow();
    }

    private GoToolchain toolchain() {
        return new GoToolchain(programs, Map.of("HOME", root.toString()));
    }

    private Host host() {
        return new Host(root, programs, environment, user);
    }

    private void write(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @Test
    void startingDockerNamesTheFilesThatItMayChange() {
        assertThat(new AutoFix.StartEngine().toString())
                .contains("/etc/docker/daemon.json", "/usr/local/bin/runc-without-sys-resource");
    }
}
