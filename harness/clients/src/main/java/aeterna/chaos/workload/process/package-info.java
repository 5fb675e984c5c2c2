/** Communicates with programs in containers and pods. */
@API(status = INTERNAL)
package aeterna.chaos.workload.process;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
