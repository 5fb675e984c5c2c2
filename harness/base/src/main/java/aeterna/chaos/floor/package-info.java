/** Computes the floor, which is the minimum recovery time that the timers in manifests or in a live cluster allow. */
@API(status = INTERNAL)
package aeterna.chaos.floor;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
