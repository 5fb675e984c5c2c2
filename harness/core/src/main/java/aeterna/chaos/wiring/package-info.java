/** Keeps the names of {@code Session} and {@code RunRequest}, which belong to {@code session} and which scenarios can inject. */
package aeterna.chaos.wiring;
