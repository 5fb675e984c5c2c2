/** Reads topology files, kind configurations and node timers. */
@API(status = INTERNAL)
package aeterna.chaos.topology;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
