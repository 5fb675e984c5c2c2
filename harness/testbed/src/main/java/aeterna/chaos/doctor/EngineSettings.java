package aeterna.chaos.doctor;

import aeterna.chaos.doctor.Diagnosis.AutoFix;
import java.nio.file.Files;
import java.util.List;

/**
 * Checks the container runtime settings that affect testbeds on this machine.
 *
 * @param engine whether a daemon responds
 */
record EngineSettings(Host host, boolean engine) {

    List<Diagnosis> diagnoses() {
        boolean podman = engine && host.docker("version").out().contains("Podman Engine");
        return podman ? List.of(privileges(true), privateCgroups()) : List.of(privileges(false));
    }

    private Diagnosis privileges(boolean podman) {
        String subject = "container privileges";
        if (host.allowsSysResource()) {
            return Diagnosis.ok(subject, "all capabilities are available");
        }
        if (podman) {
            return Diagnosis.warning(
                    subject,
                    "this host lacks CAP_SYS_RESOURCE, so Podman cannot give containers higher limits than its own",
                    "If containers fail with \"error setting rlimit\", add default_ulimits = [\"nofile=N:N\", "
                            + "\"nproc=32768:32768\"] under [containers] in containers.conf, where N is the output of ulimit -Hn. "
                            + "Then restart the Podman service.");
        }
        String runtime =
                engine ? host.docker("info", "--format", "{{.DefaultRuntime}}").out() : "";
        if (runtime.equals(EngineSetup.RUNTIME)) {
            return Diagnosis.ok(subject, "without CAP_SYS_RESOURCE, using the runtime " + runtime);
        }
        if (engine) {
            return Diagnosis.missing(
                    subject,
                    "this host lacks CAP_SYS_RESOURCE, which Docker's runtime requests",
                    "Stop Docker and run ./chaos doctor --install as root. It starts Docker with the runtime "
                            + EngineSetup.RUNTIME + ".");
        }
        return Diagnosis.missing(
                        subject,
                        "this host lacks CAP_SYS_RESOURCE",
                        "Configure Docker with the runtime images/offline/node/" + EngineSetup.RUNTIME + ".")
                .fixedBy(new AutoFix.StartEngine());
    }

    /** Each kubelet needs a private cgroup namespace. On cgroup v1, the Podman service ignores that request. */
    private Diagnosis privateCgroups() {
        String subject = "Podman cgroups";
        return Files.exists(host.file("/sys/fs/cgroup/cgroup.controllers"))
                ? Diagnosis.ok(subject, "each container has its own cgroup")
                : Diagnosis.missing(
                        subject,
                        "with cgroup v1, the Podman service does not give each container its own cgroup, so nodes do not start",
                        "Boot the host with cgroup v2 (systemd.unified_cgroup_hierarchy=1), or use Docker.");
    }
}
