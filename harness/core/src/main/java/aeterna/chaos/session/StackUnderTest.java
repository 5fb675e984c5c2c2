package aeterna.chaos.session;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.run.StopConditions;
import aeterna.chaos.session.parts.GracefulEnd;
import aeterna.chaos.session.testbed.TestbedRepair;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.trial.TrialAttempts;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.workload.RunLedger;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** The testbed and the stack of a session. It deploys the stack, repairs both between scenarios, and owns the journal and its watcher. */
public final class StackUnderTest implements StackVersions.VersionInstaller, AutoCloseable {
    private final RunRequest request;
    private final Timekeeper time;
    private final Progress progress;
    private final Consumer<String> output;
    private final TestbedSetup setup;
    private final Watcher watcher;
    private final Journal journal;
    private final TestbedRepair repair;
    private final RunLedger ledger = new RunLedger();
    private StopConditions stopConditions = StopConditions.none();
    private ComponentStack stack;
    private Problem lost;

    /** Validates the stack. Nothing is created before {@link #deploy}. */
    public StackUnderTest(
            RunRequest request, Harness harness, Timekeeper time, Progress progress, Consumer<String> output) {
        this.request = request;
        this.time = time;
        this.progress = progress;

        setup = new TestbedSetup(harness, request.testbed(), request.stack(), time, progress, output);
        Optional.ofNullable(Long.getLong("chaos.launched"))
                .map(Instant::ofEpochSecond)
                .ifPresent(setup.times()::launchedAt);
        this.output = line -> output.accept(setup.mask().of(line));
        watcher = harness.watcher(time);
        journal = harness.journal(time, watcher);
        repair = new TestbedRepair(setup, harness.leftovers(journal), time, this.output);
    }

    /** Finds or creates the testbed, and deploys the stack. A dry run only finds them. */
    public void deploy() {
        var dryRun = request.trials().dryRun();
        var existing = request.stack().existingCluster();
        if (!dryRun && existing.isPresent()) {
            new StopConditions(existing.get().stopUnless()).require();
        } else if (!dryRun) {
            // Only a testbed runs its clients and servers on this machine.
            setup.host().objection().ifPresent(output);
        }
        var testbed = dryRun ? setup.find() : setup.up(true);
        existing.ifPresent(cluster -> stopConditions = cluster.stopConditions(testbed));
        if (testbed.disposable()) {
            // Faults in an existing cluster end by themselves, so they need no watcher.
            watcher.start();
        }
        stack = dryRun
                ? setup.stack(request.stack().profile())
                : setup.deploy(steady -> setup.plan().requireKnownIssues(steady, progress, time, line -> {}));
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

    /** Prepares the stack for an experiment that has run before. */
    void prepareRepeat(TrialAttempts trial) {
        repair.prepareRepeat(stack, trial, ledger);
    }

    /** Removes the stack with its data, and deploys it again. A signal interrupts this. */
    public void reinstall(GracefulEnd end) {
        ledger.clear();
        stack = end.interruptibly(() -> setup.reinstall(stack));
    }

    @Override
    public ComponentStack install(ResolvedVersion version) {
        setup.select(version);
        ledger.clear();
        stack = setup.deployOn(setup.testbed());
        return stack;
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

    StopConditions stopConditions() {
        return stopConditions;
    }

    /** Releases the testbed, which keeps running. */
    @Override
    public void close() {
        if (stack != null) {
            stack.removeTestData().forEach(output);
            stack.closeClients();
        }
        watcher.close();
        setup.close();
        ledger.release();
    }
}
