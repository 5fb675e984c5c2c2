/** The kinds of change that can be a fault, and the backup and witness that they share. */
package aeterna.chaos.fault.change;
