package aeterna.chaos.model;

/** Gives {@link Node} the nested name {@code Node.Role} of the first release. */
@Deprecated
public interface FirstReleaseNode {
    /** @deprecated use {@link Node.NodeRole} */
    @Deprecated
    interface Role {
        Node.NodeRole CONTROL_PLANE = Node.NodeRole.CONTROL_PLANE;
        Node.NodeRole WORKER = Node.NodeRole.WORKER;
    }
}
