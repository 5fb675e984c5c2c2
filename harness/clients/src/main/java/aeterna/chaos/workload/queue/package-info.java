/** The consumer that runs beside the writers of a queue, and its final drain. */
package aeterna.chaos.workload.queue;
