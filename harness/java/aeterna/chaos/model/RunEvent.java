package aeterna.chaos.model;

/** The entries that format 3 added. */
public sealed interface RunEvent extends Entry {
    /** A fault that acts several times acted again. Recovery is measured from each act. */
    record ActedAgain(long at) implements RunEvent {}

    /** The cluster accepted the fault's request and never completed it, such as a roll-out whose new pods are never Ready. */
    record FaultStuck(long at, String what) implements RunEvent {}

    /** The clients have been failing for longer than a promised recovery time. It is on disk even if the harness is then killed. */
    record RecoveryOverdue(long at) implements RunEvent {}

    /**
     * A watch stopped receiving updates.
     *
     * @param watch {@link #PODS}, {@link #ALERTS} or {@link #roles}
     */
    record WatchLost(long at, String watch, String why) implements RunEvent {
        public static final String PODS = "pod watch";
        public static final String ALERTS = "alerts";

        /** The name of the watch on a component's roles. */
        public static String roles(String component) {
            return "roles of " + component;
        }
    }

    /** A watch that was lost knows the current state again. */
    record WatchResumed(long at, String watch) implements RunEvent {}

    /** The service levels, recorded with the findings. Missing if no fault was injected. */
    record ServiceMeasured(long at, ServiceLevels levels) implements RunEvent {}
}
