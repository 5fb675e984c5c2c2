/** The options, exit codes and context that commands share. */
@API(status = INTERNAL)
package aeterna.chaos.cli.options;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
