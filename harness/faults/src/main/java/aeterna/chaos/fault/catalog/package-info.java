/** One descriptor for each fault that a command or a stack file can name, and the API for custom faults. */
package aeterna.chaos.fault.catalog;
