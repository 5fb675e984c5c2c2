/** Consistency checks of operations on keys: pure algorithms, without promises or verdicts. */
package aeterna.chaos.consistency;
