/** The {@code chaos audit} commands. */
@API(status = INTERNAL)
package aeterna.chaos.cli.audit;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
