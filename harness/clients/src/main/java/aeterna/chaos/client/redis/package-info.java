/** The Redis client, for one server, Sentinel or a cluster. */
@API(status = INTERNAL)
package aeterna.chaos.client.redis;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
