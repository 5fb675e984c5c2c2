/** The Redis client, for one server, Sentinel or a cluster. */
package aeterna.chaos.client.redis;
