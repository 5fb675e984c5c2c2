/** The client for plain TCP, with or without TLS. */
@API(status = INTERNAL)
package aeterna.chaos.client.tcp;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
