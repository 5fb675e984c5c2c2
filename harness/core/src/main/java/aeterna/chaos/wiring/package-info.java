/** One run: its request, its record and its report. {@code Session} connects the trials and the release to a testbed. */
@API(status = INTERNAL)
package aeterna.chaos.wiring;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
