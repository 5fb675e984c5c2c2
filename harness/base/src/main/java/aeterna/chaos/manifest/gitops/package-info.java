/** Finds the charts, manifests and values that Flux and Argo CD objects name. */
package aeterna.chaos.manifest.gitops;
