/** A run's directory, and the results that every output presents. All of them derive from its histories. */
package aeterna.chaos.report;
