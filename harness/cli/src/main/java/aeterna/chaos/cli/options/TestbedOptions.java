package aeterna.chaos.cli.options;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.model.Problem;
import aeterna.chaos.session.Harness;

/** Selects an existing testbed; used as a picocli mixin. */
public final class TestbedOptions extends DeclaredOptions {
    public TestbedOptions() {
        super(RunOption.NAME);
    }

    public String name() {
        return values().text(RunOption.NAME);
    }

    /** A harness that neither builds images nor creates a testbed. */
    public Harness harness(CliContext cliContext) {
        return new Harness(cliContext.home(), name(), cliContext.programs(), cliContext.environment());
    }

    /** Finds and removes testbeds. */
    public Provider finder(CliContext cliContext) {
        return harness(cliContext).provider(cliContext.progress());
    }

    /** The testbed, which must exist. */
    public Testbed testbed(Provider finder) {
        return finder.find(name())
                .orElseThrow(() -> new Problem("there is no testbed " + name(), "Create it with `./chaos up`."));
    }
}
