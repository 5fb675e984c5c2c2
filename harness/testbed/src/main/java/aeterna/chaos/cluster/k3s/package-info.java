/** The k3s distribution for Docker testbeds: node options, node files and the location of the kubeconfig. */
@API(status = INTERNAL)
package aeterna.chaos.cluster.k3s;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
