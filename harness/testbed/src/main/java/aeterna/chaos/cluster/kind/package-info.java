/** The kind distribution for Docker testbeds: generates the kind configuration and finishes setting up the nodes. */
@API(status = INTERNAL)
package aeterna.chaos.cluster.kind;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
