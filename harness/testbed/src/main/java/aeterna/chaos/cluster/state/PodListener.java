package aeterna.chaos.cluster.state;

/** Receives pod watch events, including deletions. */
public interface PodListener extends ChangeListener<PodStatus> {
    /** A pod was deleted. The argument is its last known state. */
    void gone(PodStatus pod);
}
