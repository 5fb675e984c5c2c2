package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.util.Optional;

/**
 * Tracks whether this command created the testbed or the stack, and removes what it created if the command fails. Anything that existed
 * before is kept, and nothing is removed from an existing cluster.
 */
public final class CreatedResources {
    private final Provider provider;
    private final String name;
    private final boolean keep;
    private final boolean testbedIsOurs;
    /** Present if this command created the stack. */
    private Optional<Runnable> stackRemoval = Optional.empty();

    private CreatedResources(Provider provider, String name, boolean keep, boolean testbedIsOurs) {
        this.provider = provider;
        this.name = name;
        this.keep = keep;
        this.testbedIsOurs = testbedIsOurs;
    }

    /**
     * Records whether the testbed already exists.
     *
     * @param keep whether to keep everything if the command fails
     */
    public static CreatedResources look(Provider provider, String name, boolean keep) {
        var there = provider.find(name);
        there.ifPresent(Testbed::close);
        return new CreatedResources(provider, name, keep, there.isEmpty());
    }

    /** Whether this command creates the testbed. */
    public boolean testbedIsOurs() {
        return testbedIsOurs;
    }

    /** Records whether the stack already exists. Call it before deploying. */
    public void beforeTheStack(Testbed testbed, String namespace, Timekeeper clock) {
        stackRemoval = Optional.of(namespace)
                .filter(name -> testbed.cluster().namespaceAnnotations(name).isEmpty())
                .map(name -> () -> new Inventory(testbed, name, clock).removeStack());
    }

    /** Cleans up after a failure. Returns the exception to throw, which states what was removed or kept. */
    public RuntimeException undone(Testbed testbed, RuntimeException failed) {
        if (!(failed instanceof Problem problem)) {
            return failed;
        }
        try {
            return new Problem(problem.getMessage(), problem.remedy() + " " + undo(testbed), problem);
        } catch (RuntimeException stuck) {
            problem.addSuppressed(stuck);
            return new Problem(
                    problem.getMessage(),
                    problem.remedy() + " The cleanup failed (" + stuck.getMessage() + "). Run `./chaos down`.",
                    problem);
        }
    }

    private String undo(Testbed testbed) {
        if (!testbed.disposable()) {
            return "Nothing was removed, because this is an existing cluster.";
        }
        if (keep) {
            return "The testbed was kept. Inspect it with `./chaos status` or `./chaos kubectl`, and remove it with `./chaos down`.";
        }
        if (testbedIsOurs) {
            provider.down(name);
            return "The new testbed was removed. Use --keep to keep it for inspection.";
        }
        if (stackRemoval.isPresent()) {
            stackRemoval.get().run();
            return "The new stack was removed, and the testbed was kept. Use --keep to keep both for inspection.";
        }
        return "The testbed and the stack already existed and were kept. If an earlier run damaged them,"
                + " remove them with `./chaos down`. The next run recreates them.";
    }
}
