/** The command line, with one class per command. */
@API(status = INTERNAL)
package aeterna.chaos.cli;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
