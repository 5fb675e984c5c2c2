package aeterna.chaos.verdict;

import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.RunEvent.ShortageResponse;

/**
 * The load of one attempt.
 *
 * @param percent the share of the request rates that the harness chose
 * @param onShortage what happens if the warm-up leaves too little CPU for a failover
 * @param declaredRates whether the rates in the scenario are the harness's own
 */
public record LoadLevel(int percent, ShortageResponse onShortage, boolean declaredRates) {

    /** The experiment's own load, on any host. */
    public static final LoadLevel UNCHANGED =
            new LoadLevel(ExperimentConditions.FULL_RATE, ShortageResponse.PROCEED, false);

    /** Whether a shortage can still lead to lower rates. */
    public boolean mayFall() {
        return onShortage == ShortageResponse.LOWER || onShortage == ShortageResponse.AWAIT_REFERENCE;
    }
}
