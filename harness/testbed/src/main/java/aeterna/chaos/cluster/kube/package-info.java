/** Kubernetes API access. This is the only package that uses the fabric8 client. */
@API(status = INTERNAL)
package aeterna.chaos.cluster.kube;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
