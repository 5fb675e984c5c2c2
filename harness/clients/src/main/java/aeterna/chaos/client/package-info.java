/**
 * What all clients share: endpoints, replies, TLS and the interface of a protocol. Each protocol has a subpackage, but the types of the API
 * stay here. Only types annotated with {@code @API} are public API.
 */
package aeterna.chaos.client;
