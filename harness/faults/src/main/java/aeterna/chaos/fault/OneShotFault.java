package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** A fault that is complete once injected, such as a pod kill. It has no duration and no rollback. */
@API(status = STABLE)
public interface OneShotFault extends Fault {}
