package aeterna.chaos.model;

/**
 * The markers on everything that a fault leaves on a testbed. They let cleanup find it even after the harness has died. State that cannot
 * be marked, such as a paused container or a cordon, always counts as {@code Residue}. So does any qdisc other than the kernel's default.
 * Helper containers have the testbed's label and the helper role.
 */
public final class Mark {
    /** The prefix of iptables rule comments, and of the executable names of injected processes. */
    public static final String WORD = "aeterna-chaos";

    /** The prefix of iptables chains. A chain name has at most 28 characters. */
    public static final String CHAIN = "AETERNA-CHAOS";

    /** The prefix of file names. */
    public static final String FILE = ".aeterna-chaos-";

    /** The label of Kubernetes objects that a fault creates or changes; its value names the fault. */
    public static final String LABEL = "aeterna.chaos/fault";

    /** The harness's namespace in an existing cluster. The cluster's owner creates it. */
    public static final String NAMESPACE = WORD;

    /** The label of every object that a run creates in an existing cluster; its value names the run. */
    public static final String RUN = "aeterna.chaos/run";

    /** The major number of injected qdiscs, {@code ae7e:}. */
    public static final int QDISC = 0xae7e;

    private Mark() {}
}
