/**
 * The checkers that judge a history, and {@link aeterna.chaos.check.Promises}, which creates them. They use no I/O and no clock, and
 * depend only on {@code model} and {@code attribution}.
 */
package aeterna.chaos.check;
