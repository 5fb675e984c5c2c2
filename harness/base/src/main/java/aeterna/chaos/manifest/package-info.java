/** Finds, renders and reads Kubernetes manifests for {@code audit}, {@code init}, {@code run} and the recovery floors. */
@API(status = INTERNAL)
package aeterna.chaos.manifest;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
