package aeterna.chaos.wiring;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;

/**
 * The methods of {@link Session} that work only with Aeterna's stack.
 *
 * @deprecated use the methods of {@link Session} that take the stack's class
 */
@Deprecated
public interface AeternaSession {
    /** See {@link Session#stack(Class)}. */
    <T extends ComponentStack> T stack(Class<T> type);

    /** See {@link Session#stack(Class, Profile)}. */
    <T extends ComponentStack> T stack(Class<T> type, Profile profile);

    /** @deprecated use {@link Session#stack(Class)} */
    @Deprecated
    default AeternaStack stack() {
        return stack(AeternaStack.class);
    }

    /** @deprecated use {@link Session#stack(Class, Profile)} */
    @Deprecated
    default AeternaStack stack(Profile profile) {
        return stack(AeternaStack.class, profile);
    }

    /** See {@link Session#redeploy}. */
    void redeploy(ComponentStack other);

    /** @deprecated use {@link Session#redeploy} */
    @Deprecated
    default void deploy(AeternaStack other) {
        redeploy(other);
    }
}
