package aeterna.chaos.model.testbed;

/** Compares the names of topologies across releases. */
public final class TopologyNames {
    private TopologyNames() {}

    /** Before format 5, a file in the working directory was named by its absolute path, or by its path from the harness. */
    public static boolean match(String stored, String current) {
        return stored.equals(current)
                || ((stored.startsWith("/") || stored.startsWith("../")) && stored.endsWith("/" + current));
    }
}
