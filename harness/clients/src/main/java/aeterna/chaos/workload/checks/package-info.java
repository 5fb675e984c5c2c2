/** Runs a user's checks and background load. */
package aeterna.chaos.workload.checks;
