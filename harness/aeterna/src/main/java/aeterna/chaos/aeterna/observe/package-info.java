/** Observes Aeterna's components: their reachability from each zone, their metrics and their configuration. */
@API(status = INTERNAL)
package aeterna.chaos.aeterna.observe;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
