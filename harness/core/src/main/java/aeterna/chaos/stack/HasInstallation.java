package aeterna.chaos.stack;

import java.util.Optional;

/** A component that may be deployed in ordered steps, after the stack's manifests and the components that precede it. */
public interface HasInstallation {
    /** Empty if the stack's manifests are applied all at once. */
    Optional<Installation> installation();
}
