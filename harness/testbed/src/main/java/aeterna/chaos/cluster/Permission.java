package aeterna.chaos.cluster;

/**
 * One RBAC permission.
 *
 * @param namespace empty for cluster scope
 * @param group the API group; empty for the core group
 * @param resource a resource or subresource, such as {@code pods/eviction}
 * @param name the resource name; empty for all objects
 * @param neededFor why the harness needs it
 */
public record Permission(String namespace, String group, String resource, String name, String verb, String neededFor) {
    /** Such as {@code delete pods in shop}. */
    @Override
    public String toString() {
        return verb + " " + resource + (name.isEmpty() ? "" : " " + name)
                + (namespace.isEmpty() || namespace.equals(name) ? "" : " in " + namespace);
    }
}
