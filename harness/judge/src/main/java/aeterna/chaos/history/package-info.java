/** Stores the histories of a run in one append-only file, and reads them back for reports. */
@API(status = INTERNAL)
package aeterna.chaos.history;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
