/** What a run knows about a release: its reference, what differs between them, and the upgrade from one to the other. */
@API(status = INTERNAL)
package aeterna.chaos.release;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
