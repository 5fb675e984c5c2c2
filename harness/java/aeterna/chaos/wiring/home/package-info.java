/** Unpacks the files that the jar includes, for runs outside a checkout. */
package aeterna.chaos.wiring.home;
