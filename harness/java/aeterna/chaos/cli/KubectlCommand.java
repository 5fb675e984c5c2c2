package aeterna.chaos.cli;

import aeterna.chaos.model.Problem;
import picocli.CommandLine.Command;

/** Only for the help: the launcher hands kubectl's words over before anything else can read them. */
@Command(
        name = "kubectl",
        description = {
            "Run kubectl against the testbed.",
            "Example: ./chaos kubectl get pods -A. Set CHAOS_TESTBED to select another testbed."
        })
final class KubectlCommand implements Runnable {
    @Override
    public void run() {
        throw new Problem(
                "'kubectl' is only available through the launcher script",
                "Run ./chaos kubectl from the project directory.");
    }
}
