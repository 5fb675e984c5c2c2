/** Converts what earlier versions stored to the current records, when it is read. */
@API(status = INTERNAL)
package aeterna.chaos.format.migration;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
