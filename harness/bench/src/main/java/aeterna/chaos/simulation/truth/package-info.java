/** Worlds as plain values, their generator, and their ground truth. It uses only the JDK, so it shares no code with the judge. */
@API(status = INTERNAL)
package aeterna.chaos.simulation.truth;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
