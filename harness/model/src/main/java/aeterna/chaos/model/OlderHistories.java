package aeterna.chaos.model;

import java.util.Set;
import java.util.stream.Stream;

/** Derives the fields that older histories lack. No other class parses a client's name. */
final class OlderHistories {
    private static final Set<Reason> SAFETY_REASONS = Set.of(
            Reason.DATA_LOST,
            Reason.OLD_DATA_LOST,
            Reason.REVERTED,
            Reason.REPLICA_INCOMPLETE,
            Reason.WRONG_RECORD,
            Reason.DUPLICATED,
            Reason.REORDERED,
            Reason.RESURRECTED,
            Reason.UNSAFE_ACK,
            Reason.SPLIT_BRAIN,
            Reason.WRONG_RESTORE,
            Reason.STALE_READ,
            Reason.READ_WENT_BACK,
            Reason.UNWRITTEN_VALUE,
            Reason.INVARIANT_VIOLATED,
            Reason.NOT_ISOLATED,
            Reason.WRONG_TOTAL,
            Reason.NOT_LINEARIZABLE);

    private OlderHistories() {}

    static ClientOrigin origin(String client) {
        var parts = client.replaceFirst(" (read|write) \\w+( \\d+)?$", "").split(" from ", 2);
        return new ClientOrigin(parts[0], parts.length > 1 ? parts[1] : "");
    }

    static String label(String client) {
        return "client " + client.replaceFirst("^(.*) (read|write) (new|reused)\\b(.*)", "$1$4 ($2s, $3 connections)");
    }

    /** Custom checks have no reason code of their own, and formats 1 and 2 have none at all. */
    static boolean safety(String id, Reason reason) {
        return SAFETY_REASONS.contains(reason)
                || Stream.of("check", "noDataLoss", "lossWindow", "singlePrimary", "exactRestore")
                        .anyMatch(name -> PromiseIds.covers(name, id));
    }
}
