/** Splits an outage into the stages of its recovery, using only the history. */
@API(status = INTERNAL)
package aeterna.chaos.attribution;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
