/** Finds the charts, manifests and values that Flux and Argo CD objects name. */
@API(status = INTERNAL)
package aeterna.chaos.manifest.gitops;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
