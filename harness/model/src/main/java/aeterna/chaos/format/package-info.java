/** Reads and writes JSON Lines, writes HTML, lays out text, and quotes and suggests commands and names. */
@API(status = INTERNAL)
package aeterna.chaos.format;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
