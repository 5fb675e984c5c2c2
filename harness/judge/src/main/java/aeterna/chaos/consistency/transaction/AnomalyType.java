package aeterna.chaos.consistency.transaction;

import aeterna.chaos.model.Reason;

/** What a history of transactions can get wrong. Only the first type that occurs is reported, because it often causes later ones. */
public enum AnomalyType {
    UNWRITTEN_VALUE("unwritten value", Reason.UNWRITTEN_VALUE),
    G1A("G1a (aborted read)", Reason.NOT_ISOLATED),
    DUPLICATE_APPEND("duplicate append", Reason.DUPLICATED),
    LOST_APPEND("lost append", Reason.DATA_LOST),
    INTERNAL("internal inconsistency", Reason.NOT_ISOLATED),
    G1B("G1b (intermediate read)", Reason.NOT_ISOLATED),
    INCOMPATIBLE_ORDER("incompatible order", Reason.NOT_ISOLATED),
    G0("G0 (write cycle)", Reason.NOT_ISOLATED),
    G1C("G1c (circular information flow)", Reason.NOT_ISOLATED),
    G_SINGLE("G-single (read skew or lost update)", Reason.NOT_ISOLATED),
    G_NONADJACENT("G-nonadjacent (such as a long fork)", Reason.NOT_ISOLATED),
    G2("G2 (write skew)", Reason.NOT_ISOLATED),
    WRONG_TOTAL("wrong total", Reason.WRONG_TOTAL);

    private final String label;
    private final Reason reason;

    AnomalyType(String label, Reason reason) {
        this.label = label;
        this.reason = reason;
    }

    public String label() {
        return label;
    }

    public Reason reason() {
        return reason;
    }
}
