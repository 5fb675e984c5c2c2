/** Kubernetes API access. This is the only package that uses the fabric8 client. */
package aeterna.chaos.cluster.kube;
