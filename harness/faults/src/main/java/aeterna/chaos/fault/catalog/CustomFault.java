package aeterna.chaos.fault.catalog;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Target;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apiguardian.api.API;

/**
 * A fault with its own injection, witness and rollback. It has a duration, and runs only on a testbed.
 *
 * <p>The methods share nothing but the plan that {@link #prepare} returns. They are called on different instances, and the rollback may
 * run in another process.
 */
@API(status = STABLE)
public interface CustomFault extends FaultDescriptor {
    /**
     * Returns the plan: everything that the other methods need. It is written to the journal and the history before the injection, so it
     * must not contain secrets. This method also runs in a dry run, and must not change the cluster.
     *
     * @param targets the resolved target, or the sides {@code from} and {@code to}. A zone comes with its nodes
     */
    Map<String, String> prepare(ClusterAccess cluster, List<BlastRadius> targets, Arguments parameters);

    /** Injects the fault. */
    void inject(ClusterAccess cluster, Map<String, String> plan);

    /**
     * The witness: the pods ({@code namespace/name}) or nodes on which the fault's effect is visible now. The run is VOID unless these are
     * exactly the targets during the fault, and none before and after it. This method must not change the cluster.
     */
    Set<String> affected(ClusterAccess cluster, Map<String, String> plan);

    /** Removes the fault. This must be idempotent, and safe after an injection that was incomplete or never started. */
    void rollBack(ClusterAccess cluster, Map<String, String> plan);

    /**
     * The fault for a scenario in Java.
     *
     * @param parameters a YAML mapping, such as <code>{path: /run/ready}</code>
     */
    default HeldFault on(String parameters, Target... targets) {
        return new ExtensionFault(this, List.of(targets), Arguments.parse(parameters, parameters()));
    }

    @Override
    default Fault create(FaultArguments arguments) {
        return new ExtensionFault(
                this,
                arguments.spec.targets().stream()
                        .map(arguments.builder.targets())
                        .toList(),
                arguments.values);
    }
}
