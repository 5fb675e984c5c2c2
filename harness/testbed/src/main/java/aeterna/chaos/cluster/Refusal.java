package aeterna.chaos.cluster;

/**
 * An error with which the API server rejects an object.
 *
 * @param field the invalid field, such as {@code spec.ports[0].nodePort}; empty for the whole object
 * @param said the server's message
 */
public record Refusal(String field, String said) {}
