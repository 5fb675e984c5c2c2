/** The client for gRPC health checks. */
@API(status = INTERNAL)
package aeterna.chaos.client.grpc;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
