package aeterna.chaos.consistency.transaction;

import aeterna.chaos.model.TransactionProof;
import aeterna.chaos.model.TransactionProof.ProofStep;
import java.util.Locale;
import java.util.Map;

/**
 * A dependency: one committed transaction must precede another in any serial order.
 *
 * @param value the append that was read (wr), that was missed (rw), or that came first (ww)
 * @param reader the transaction whose read shows the dependency
 */
record TransactionEdge(int from, int to, EdgeType type, int key, long value, int reader) {
    /** The first letter is what the earlier transaction did, and the second what the later one did. */
    enum EdgeType {
        WW,
        WR,
        RW
    }

    boolean antiDependency() {
        return type == EdgeType.RW;
    }

    /** @param members the transactions of the proof */
    ProofStep step(Map<Integer, Integer> members) {
        var earlier = TransactionProof.name(members.get(from));
        var later = TransactionProof.name(members.get(to));
        var because = switch (type) {
            case WW ->
                later + " appended to k" + key + " after " + earlier + "'s " + value + ", as "
                        + TransactionProof.name(members.get(reader)) + "'s read shows";
            case WR -> later + " read " + earlier + "'s " + value + " in k" + key;
            case RW -> earlier + " read k" + key + " without " + later + "'s " + value;
        };
        return new ProofStep(members.get(from), members.get(to), type.name().toLowerCase(Locale.ROOT), because);
    }
}
