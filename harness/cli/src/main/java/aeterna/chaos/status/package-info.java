/** Collects and renders the current state of a testbed. Every request has a timeout, so it also works during a fault. */
@API(status = INTERNAL)
package aeterna.chaos.status;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
