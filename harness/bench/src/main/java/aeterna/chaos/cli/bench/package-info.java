/** The {@code chaos bench} commands. */
@API(status = INTERNAL)
package aeterna.chaos.cli.bench;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
