/** The throughput of clients against real servers in containers. */
@API(status = INTERNAL)
package aeterna.chaos.bench.clients;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
