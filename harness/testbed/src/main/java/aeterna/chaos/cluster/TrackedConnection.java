package aeterna.chaos.cluster;

/**
 * The open or recently closed connections from one address to one port.
 *
 * @param node the node whose kernel tracks them
 * @param from the address that opened them
 * @param to the address that answers: a pod's, not that of its Service
 */
public record TrackedConnection(String node, String from, String to, int port) {}
