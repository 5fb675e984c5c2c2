package aeterna.chaos.aeterna.observe;

import aeterna.chaos.aeterna.observe.ZoneClients.AskedService;
import aeterna.chaos.aeterna.observe.ZoneView.ProbedService;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** A component whose reachability is observed from every zone. */
public interface ReachedFromZones {
    /** The pods to which each zone tries to connect. */
    default List<ProbedService> probedFromZones() {
        return List.of();
    }

    /** The Services to which a client in each zone sends requests. */
    default List<AskedService> zoneClientServices() {
        return List.of();
    }

    /** A raw HTTP GET request. */
    static String get(String path, String... headers) {
        var more = Arrays.stream(headers).map(header -> header + "\r\n").collect(Collectors.joining());
        return "GET " + path + " HTTP/1.1\r\nHost: in-zone\r\nConnection: close\r\n" + more + "\r\n";
    }
}
