/** Queries the APIs of Prometheus and Alertmanager. */
@API(status = INTERNAL)
package aeterna.chaos.client.prometheus;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
