package aeterna.chaos.aeterna.observe;

import aeterna.chaos.aeterna.observe.ZoneView.ProbedService;
import java.util.List;

/** A component whose reachability is observed from every zone. */
public interface ReachedFromZones {
    /** The pods to which each zone tries to connect. */
    List<ProbedService> probedFromZones();
}
