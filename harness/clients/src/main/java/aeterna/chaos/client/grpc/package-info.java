/** The client for gRPC health checks. */
package aeterna.chaos.client.grpc;
