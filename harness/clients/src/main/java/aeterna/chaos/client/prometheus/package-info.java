/** Queries the APIs of Prometheus and Alertmanager. */
package aeterna.chaos.client.prometheus;
