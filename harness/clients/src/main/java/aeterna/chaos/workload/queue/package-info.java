/** The consumer that runs beside the writers of a queue, and its final drain. */
@API(status = INTERNAL)
package aeterna.chaos.workload.queue;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
