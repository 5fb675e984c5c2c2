/** Communicates with programs in containers and pods. */
package aeterna.chaos.workload.process;
