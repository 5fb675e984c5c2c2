/**
 * Clocks, polling and scheduling. No other package sleeps or reads the system clock. Only types annotated with {@code @API} are public
 * API.
 */
package aeterna.chaos.time;
