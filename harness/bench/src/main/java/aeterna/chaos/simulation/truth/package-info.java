/** Worlds as plain values, their generator, and their ground truth. It uses only the JDK, so it shares no code with the judge. */
package aeterna.chaos.simulation.truth;
