/** The clients for WebSocket and server-sent events. */
package aeterna.chaos.client.stream;
