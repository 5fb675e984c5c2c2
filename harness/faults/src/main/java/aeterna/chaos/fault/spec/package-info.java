/** Faults and their targets as plain data, in the form that a stack file has. Targets are roles, so the data fits any deployment. */
package aeterna.chaos.fault.spec;
