/** The kinds of change that can be a fault, and the backup and witness that they share. */
@API(status = INTERNAL)
package aeterna.chaos.fault.change;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
