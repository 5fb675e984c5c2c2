package aeterna.chaos.cli.options;

import aeterna.chaos.doctor.Diagnosis;
import aeterna.chaos.doctor.Doctor;
import aeterna.chaos.doctor.Host;
import aeterna.chaos.doctor.Installer;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.image.GoToolchain;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.model.PortMapping;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.topology.TopologyFile;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Checks and installs the prerequisites of a testbed; used as a picocli mixin. */
public final class Prerequisites extends DeclaredOptions {
    public Prerequisites() {
        super(RunOption.NO_INSTALL);
    }

    /** Installs missing tools if that is allowed. Otherwise the command that needs a tool reports it. */
    public void complete(CliContext cliContext) {
        var host = cliContext.host();
        if (!values().isOn(RunOption.NO_INSTALL)
                && host.mayInstall()
                && !doctor(cliContext, host).seesTools()) {
            cured(cliContext);
        }
    }

    /** Changes nothing. */
    public List<Diagnosis> examine(CliContext cliContext) {
        return doctor(cliContext, cliContext.host()).examine();
    }

    /** Prints the diagnoses, installs what it can, and returns the new diagnoses. */
    public List<Diagnosis> cured(CliContext cliContext) {
        var host = cliContext.host();
        var doctor = doctor(cliContext, host);
        var diagnoses = doctor.examine();
        var installer = new Installer(host, toolchain(cliContext), cliContext.home(), cliContext.clock());
        var fixes = values().isOn(RunOption.NO_INSTALL) ? List.<Diagnosis.AutoFix>of() : installer.fixes(diagnoses);
        if (fixes.isEmpty()) {
            return diagnoses;
        }
        show(cliContext, diagnoses, fixes);
        var out = cliContext.out();
        out.println("Changing this machine (use --no-install to only check):");
        fixes.forEach(fix -> out.println("  " + fix));
        installer.apply(fixes, diagnoses, cliContext.progress());
        return doctor.examine();
    }

    /**
     * Prints one line for each diagnosis.
     *
     * @param fixes the planned installation steps; one step installs all packages
     */
    public void show(CliContext cliContext, List<Diagnosis> diagnoses, List<Diagnosis.AutoFix> fixes) {
        int width = diagnoses.stream()
                .mapToInt(diagnosis -> diagnosis.subject().length())
                .max()
                .orElse(0);
        for (Diagnosis diagnosis : diagnoses) {
            boolean now = diagnosis
                    .fix()
                    .filter(fix -> fixes.stream().anyMatch(fix.getClass()::isInstance))
                    .isPresent();
            String state = now ? "installing" : diagnosis.state().toString();
            String remedy = diagnosis.remedy().isEmpty() || now ? "" : ". " + diagnosis.remedy();
            cliContext
                    .out()
                    .printf("%-" + width + "s  %-10s  %s%s%n", diagnosis.subject(), state, diagnosis.seen(), remedy);
        }
    }

    private static Doctor doctor(CliContext cliContext, Host host) {
        return new Doctor(
                host,
                toolchain(cliContext),
                Recipes.onDemand(cliContext.home().resolve("images")),
                ports(cliContext),
                () -> ImageNeeds.unbuilt(cliContext.home(), cliContext.programs(), cliContext.environment()));
    }

    private static GoToolchain toolchain(CliContext cliContext) {
        return new GoToolchain(cliContext.programs(), cliContext.environment());
    }

    private static SortedSet<Integer> ports(CliContext cliContext) {
        var usual = new TopologyFile(cliContext.home().resolve("kind-config")).read(TestbedDefaults.TOPOLOGY);
        var topology = TestbedDefaults.published(usual);
        var ports = new TreeSet<>(List.of(topology.apiPort()));
        topology.ports().stream().map(PortMapping::hostPort).forEach(ports::add);
        return ports;
    }
}
