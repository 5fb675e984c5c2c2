/** The release gate: checks the promises of a run, and compares its pass rates and times with a baseline. */
@API(status = INTERNAL)
package aeterna.chaos.gate;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
