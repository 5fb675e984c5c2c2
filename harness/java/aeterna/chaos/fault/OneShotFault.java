package aeterna.chaos.fault;

/** A fault that is complete once injected, such as a pod kill. It has no duration and no rollback. */
public interface OneShotFault extends Fault {}
