package aeterna.chaos.cluster;

import aeterna.chaos.model.Place;

/**
 * The kernel state of one network fault in one node or pod.
 *
 * @param rules the number of its packet filter rules
 * @param packets the number of packets that matched them
 * @param shaped whether the interface has an injected qdisc
 */
public record TrafficCount(Place at, String tag, int rules, long packets, boolean shaped) {}
