package aeterna.chaos.audit.kubernetes.pods;

/** The settings that both the audit and the causes of a run suggest, as YAML fields. */
public final class Remedies {
    public static final String ROLLING_UPDATE = "strategy: {type: RollingUpdate}";
    public static final String RECREATE = "strategy: {type: Recreate, rollingUpdate: null}";
    public static final String NO_SURGE = "strategy: {rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}";
    public static final String TWO_REPLICAS = "replicas: 2";
    public static final String PRE_STOP_DELAY = "lifecycle: {preStop: {sleep: {seconds: 5}}}";
    public static final String ONLY_READY_PODS = "publishNotReadyAddresses: false";
    public static final String ONE_EVICTION = "minAvailable: null, maxUnavailable: 1";

    private Remedies() {}

    /** A strategic merge patch that sets these fields of an object's {@code spec}. */
    public static String ofSpec(String fields) {
        return "spec: {" + fields + "}";
    }
}
