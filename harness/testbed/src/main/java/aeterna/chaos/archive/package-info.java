/** Reads the archives in which Docker exports images. */
@API(status = INTERNAL)
package aeterna.chaos.archive;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
