/** The clients for WebSocket and server-sent events. */
@API(status = INTERNAL)
package aeterna.chaos.client.stream;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
