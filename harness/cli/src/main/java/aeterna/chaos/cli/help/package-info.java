/** The layout of the help, and the annotations with which a command supplies its examples and groups its options. */
@API(status = INTERNAL)
package aeterna.chaos.cli.help;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
