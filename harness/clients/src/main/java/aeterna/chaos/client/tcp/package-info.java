/** The client for plain TCP, with or without TLS. */
package aeterna.chaos.client.tcp;
