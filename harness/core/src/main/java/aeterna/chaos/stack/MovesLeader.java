package aeterna.chaos.stack;

/** A component whose leader can be moved back after a failover, so that the same fault hits it again. */
public interface MovesLeader extends HasRoles {
    /** Starts a switchover to that pod, which does not lead. If the members elect their leader, another pod can win. */
    void switchOverTo(String pod);
}
