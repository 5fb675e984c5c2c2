package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A provider of one testbed that is there already; others can keep it. */
public final class FakeProvider implements Provider {
    public Optional<Testbed> testbed;

    /** How often {@link #reserve} is refused, because another process keeps the testbed. */
    public int keptByOthers;

    /** What is done for each refusal, such as what the one who keeps it does meanwhile. */
    public Runnable whileKept = () -> {};

    /** Why the testbed has to be replaced. */
    public Optional<String> unusable = Optional.empty();

    /** Whether making a testbed fails. */
    public boolean engineGone;

    /** Every reservation and its end, and what was made and removed, in order. */
    public final List<String> acts = new ArrayList<>();

    public FakeProvider(Testbed testbed) {
        this.testbed = Optional.of(testbed);
    }

    @Override
    public Reservation reserve(String name, ReservedFor reservedFor) {
        if (keptByOthers > 0) {
            keptByOthers--;
            whileKept.run();
            throw new Problem("another run is using the testbed", "Wait.");
        }
        acts.add("reserve for " + reservedFor);
        return () -> acts.add("release");
    }

    @Override
    public Optional<Testbed> find(String name) {
        return testbed;
    }

    @Override
    public Testbed up(TestbedRequest request, Progress progress) {
        acts.add("up " + request.name());
        if (engineGone) {
            throw new Problem("the engine is gone", "Start it.");
        }
        return testbed.orElseThrow();
    }

    @Override
    public Testbed up(TestbedRequest request, Progress progress, Consumer<String> beforeReplacing) {
        unusable.ifPresent(beforeReplacing);
        return up(request, progress);
    }

    @Override
    public TestbedPreview prospect(TestbedRequest request) {
        return new TestbedPreview(request.topology(), false, "would be made");
    }

    @Override
    public Optional<String> down(String name) {
        acts.add("down " + name);
        return Optional.of("everything");
    }
}
