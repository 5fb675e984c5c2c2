/** Keeps the names of {@code Session} and {@code RunRequest}, which belong to {@code session} and which scenarios can inject. */
@API(status = INTERNAL)
package aeterna.chaos.wiring;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
