/** The k3s distribution for Docker testbeds: node options, node files and the location of the kubeconfig. */
package aeterna.chaos.cluster.k3s;
