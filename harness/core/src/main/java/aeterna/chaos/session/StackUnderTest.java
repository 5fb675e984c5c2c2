package aeterna.chaos.session;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Problem;
import aeterna.chaos.run.StopConditions;
import aeterna.chaos.session.testbed.TestbedRepair;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.trial.TrialAttempts;
import aeterna.chaos.workload.RunLedger;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** The testbed and the stack of a session. It deploys the stack, repairs both between scenarios, and owns the journal and its watcher. */
public final class StackUnderTest implements StackVersions.VersionInstaller, AutoCloseable {
    private final TestbedSetup setup;
    private final boolean dryRun;
    private final Watcher watcher;
    private final Journal journal;
    private final TestbedRepair repair;
    private final RunLedger ledger = new RunLedger();
    private StopConditions stopConditions = StopConditions.none();
    private ComponentStack stack;
    private Problem lost;

    /** A dry run only finds the testbed and the stack. */
    public StackUnderTest(Harness harness, TestbedSetup setup, boolean dryRun, Timekeeper time) {
        this.setup = setup;
        this.dryRun = dryRun;
        Optional.ofNullable(Long.getLong("chaos.launched"))
                .map(Instant::ofEpochSecond)
                .ifPresent(setup.times()::launchedAt);
        watcher = harness.watcher(time);
        journal = harness.journal(time, watcher);
        repair = new TestbedRepair(setup, harness.leftovers(journal), time, setup::tell);
    }

    @Override
    public void begin(Optional<ResolvedVersion> version, Consumer<Testbed> clearing) {
        version.ifPresent(setup::select);
        var existing = setup.wanted().existingCluster();
        if (!dryRun && existing.isPresent()) {
            new StopConditions(existing.get().stopUnless()).require();
        } else if (!dryRun) {
            // Only a testbed runs its clients and servers on this machine.
            setup.host().objection().ifPresent(setup::tell);
        }
        var testbed = dryRun ? setup.find() : setup.up(true, clearing);
        existing.ifPresent(cluster -> stopConditions = cluster.stopConditions(testbed));
        if (testbed.disposable()) {
            // Faults in an existing cluster end by themselves, so they need no watcher.
            watcher.start();
        }
        stack = dryRun ? setup.stack(setup.wanted().profile()) : setup.deployChecked();
    }

    /**
     * Repairs the damage of the previous scenario.
     *
     * @param justDeployed whether the stack is known to be steady, so that it only needs rebalancing
     * @return the reason if the testbed is lost. A lost testbed is not repaired again
     */
    @Override
    public Optional<Problem> repair(boolean justDeployed) {
        try {
            if (lost == null) {
                stack = justDeployed ? repair.even(stack) : repair.repair(stack, ledger);
            }
        } catch (Problem problem) {
            lost = problem;
        } catch (RuntimeException failed) {
            lost = new Problem(
                    "the testbed could not be repaired: " + failed, "Check it with `./chaos status`.", failed);
        }
        return Optional.ofNullable(lost).map(setup.mask()::of);
    }

    /** As {@link TestbedRepair#resetBackOff}. */
    public void resetBackOff() {
        repair.resetBackOff(stack, ledger);
    }

    /** Prepares the stack for an experiment that has run before. */
    public void prepareRepeat(TrialAttempts trial) {
        repair.prepareRepeat(stack, trial, ledger);
    }

    /** Removes the stack with its data, and deploys it again. */
    public void reinstall() {
        ledger.clear();
        stack = setup.reinstall(stack);
    }

    @Override
    public void install(ResolvedVersion version) {
        setup.select(version);
        ledger.clear();
        stack = setup.deployOn(setup.testbed());
    }

    @Override
    public ResolvedVersion selected() {
        return setup.selected();
    }

    @Override
    public Testbed testbed() {
        return setup.testbed();
    }

    public TestbedSetup setup() {
        return setup;
    }

    public ComponentStack stack() {
        return stack;
    }

    public RunLedger ledger() {
        return ledger;
    }

    @Override
    public Journal journal() {
        return journal;
    }

    public StopConditions stopConditions() {
        return stopConditions;
    }

    /** Releases the testbed, which keeps running. */
    @Override
    public void close() {
        if (stack != null) {
            stack.removeTestData().forEach(setup::tell);
            stack.closeClients();
        }
        watcher.close();
        setup.close();
        ledger.release();
    }
}
