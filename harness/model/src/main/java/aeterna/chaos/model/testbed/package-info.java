/** Describes a testbed: its machines, images, timers and capabilities. */
@API(status = INTERNAL)
package aeterna.chaos.model.testbed;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
