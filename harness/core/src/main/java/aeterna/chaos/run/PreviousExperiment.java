package aeterna.chaos.run;

import aeterna.chaos.check.ServedTime;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The end of the last experiment on a testbed. If it served the same clients, it counts as the first half of the next baseline. */
public final class PreviousExperiment {
    private Set<Client> served = Set.of();
    private long observedUntil;
    private boolean waitedInVain;
    private boolean hadSpareCpu;
    private boolean sameDeployment;

    /** Another version of the stack needs its own baseline. */
    public synchronized void forgetClients() {
        served = Set.of();
        sameDeployment = false;
    }

    /** Whether there was one on this deployment, so that the start of the stack and of the harness is over. */
    synchronized boolean sameDeployment() {
        return sameDeployment;
    }

    synchronized void waitWasInVain() {
        waitedInVain = true;
    }

    /** Whether an earlier experiment gave up waiting for the host to settle. */
    synchronized boolean waitedInVain() {
        return waitedInVain;
    }

    /** Whether there was one, and the host had CPU to spare before its fault. */
    synchronized boolean hadSpareCpu() {
        return hadSpareCpu;
    }

    synchronized void ended(History history) {
        sameDeployment = true;
        // An attempt that only lowered the rates has not waited long enough to show that the shortage lasts.
        if (!history.metShortageWith(RunEvent.ShortageResponse.LOWER)) {
            hadSpareCpu = history.first(RunEvent.CpuShortage.class).isEmpty();
        }
        served = history.judged().verdict() == Verdict.HELD
                ? ServedTime.of(history).stream()
                        .filter(ServedTime::hasBaseline)
                        .map(ServedTime::client)
                        .collect(Collectors.toSet())
                : Set.of();
        observedUntil = history.began(Phase.READ_BACK).orElse(0);
    }

    /** Whether its observation lasted until that moment, and ended with a baseline of each of these clients. */
    synchronized boolean served(List<Client> clients, long until) {
        return observedUntil >= until && served.containsAll(clients);
    }
}
