/**
 * The faults, one class each, and {@link aeterna.chaos.fault.Targets}, which selects what they hit. {@link aeterna.chaos.fault.catalog}
 * lists them, and {@link aeterna.chaos.fault.parts} has the building blocks for a new fault.
 */
package aeterna.chaos.fault;
