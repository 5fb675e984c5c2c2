/** Connects custom stacks to the harness: their images, fault targets and experiments. */
@API(status = INTERNAL)
package aeterna.chaos.custom.plan;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
