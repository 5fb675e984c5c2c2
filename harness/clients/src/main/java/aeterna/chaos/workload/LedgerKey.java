package aeterna.chaos.workload;

import java.util.Set;

/**
 * An acknowledged key in the {@link RunLedger}.
 *
 * @param allowed the values that it may have
 * @param acknowledged when it was last written
 * @param origin the experiment that wrote it; empty for the current one
 * @param saved what its write saved for its reads; empty if nothing
 */
public record LedgerKey(String key, Set<Long> allowed, long acknowledged, String origin, String saved) {
    public LedgerKey(String key, Set<Long> allowed, long acknowledged, String origin) {
        this(key, allowed, acknowledged, origin, "");
    }
}
