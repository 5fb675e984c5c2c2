/** The order of the trials in a gated run, and its time budget. */
@API(status = INTERNAL)
package aeterna.chaos.rounds;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
