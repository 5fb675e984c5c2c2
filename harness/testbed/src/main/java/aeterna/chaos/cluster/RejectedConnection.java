package aeterna.chaos.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An attempt to leave a testbed.
 *
 * @param source such as {@code pod shop/migrate-x7k2p}
 * @param name the DNS name that resolved to the address; empty if none did
 * @param port 0 for a protocol without ports
 */
public record RejectedConnection(String source, String name, String address, int port) {

    private static final int NAMED_SOURCES = 3;

    /** A pod that scans a network must not flood the result. */
    private static final int EXPLAINED = 10;

    /** The entry of {@code egress} that allows it. */
    public String entry() {
        return (name.isEmpty() ? address : name) + (port == 0 ? "" : ":" + port);
    }

    /** One statement for each destination. If there are many, the last statement lists the rest. */
    public static List<String> statements(List<RejectedConnection> rejected) {
        var byEntry = rejected.stream()
                .collect(Collectors.groupingBy(RejectedConnection::entry, TreeMap::new, Collectors.toList()));
        var statements = new ArrayList<String>();
        while (!byEntry.isEmpty() && statements.size() < EXPLAINED) {
            var first = byEntry.pollFirstEntry();
            statements.add(statement(List.of(first.getKey()), first.getValue()));
        }
        if (!byEntry.isEmpty()) {
            statements.add(statement(
                    List.copyOf(byEntry.keySet()),
                    byEntry.values().stream().flatMap(List::stream).toList()));
        }
        return statements;
    }

    private static String statement(List<String> entries, List<RejectedConnection> rejected) {
        var sources = rejected.stream()
                .map(RejectedConnection::source)
                .distinct()
                .sorted()
                .toList();
        var named = String.join(", ", sources.subList(0, Math.min(sources.size(), NAMED_SOURCES)))
                + (sources.size() > NAMED_SOURCES ? " and " + (sources.size() - NAMED_SOURCES) + " more" : "");
        var first = rejected.get(0);
        var destination = entries.size() > 1
                ? entries.size() + " more destinations"
                : first.entry() + (first.name.isEmpty() ? "" : " (" + first.address + ")");
        return "the testbed rejected connections from " + named + " to " + destination
                + ". If tests may change data there, add this to the stack file: egress: ["
                + String.join(", ", entries) + "]";
    }
}
