/** The client that runs a user's container. */
@API(status = INTERNAL)
package aeterna.chaos.workload.container;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
