package aeterna.chaos.fault.parts;

/** The stack does not let a fault complete, such as a drain that a PodDisruptionBudget blocks. That is a defect of the stack. */
public final class StuckFault extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StuckFault(String what) {
        super(what);
    }

    public StuckFault(String what, Throwable cause) {
        super(what, cause);
    }
}
