package aeterna.chaos.cluster;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An address outside a testbed that its pods may connect to. It has either a name or a network.
 *
 * @param name a DNS name in lower case, or empty
 * @param network an IPv4 CIDR, or empty
 * @param port 0 for all ports
 */
public record Destination(String name, String network, int port) {

    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final String ADDRESS = OCTET + "(\\." + OCTET + "){3}";
    private static final Pattern NETWORK = Pattern.compile(ADDRESS + "/(3[0-2]|[12]?\\d)");

    /** The last label of a name has a letter, so that a mistyped address is no name. */
    private static final Pattern HOST = Pattern.compile("((?<address>" + ADDRESS
            + ")|(?<name>([a-z0-9_-]++\\.)*(?=[0-9_-]*[a-z])[a-z0-9_-]++)\\.?)(:(?<port>[1-9]\\d{0,4}))?");

    private static final int MAX_LENGTH = 260;
    private static final int MAX_PORT = 65_535;

    /** Parses {@code HOST}, {@code HOST:PORT} or a CIDR; empty for any other text. */
    public static Optional<Destination> parse(String text) {
        if (NETWORK.matcher(text).matches()) {
            return Optional.of(new Destination("", text, 0));
        }
        var host = HOST.matcher(text.toLowerCase(Locale.ROOT));
        if (text.length() > MAX_LENGTH || !host.matches()) {
            return Optional.empty();
        }
        int port = host.group("port") == null ? 0 : Integer.parseInt(host.group("port"));
        if (port > MAX_PORT) {
            return Optional.empty();
        }
        return Optional.of(
                host.group("name") == null
                        ? new Destination("", host.group("address") + "/32", port)
                        : new Destination(host.group("name"), "", port));
    }
}
