package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;

/** Judges by the timelines in acknowledgements whether a standby took over: a restart in place keeps the timeline. */
public record StandbyPromoted() implements Promise {

    @Override
    public String id() {
        return "promotion";
    }

    @Override
    public Finding judge(History history) {
        return PromotionsAtMost.judge(this, history, promotions -> promotions > 0)
                .whenBroken(Reason.NEVER_HAPPENED);
    }

    @Override
    public String toString() {
        return "a standby is promoted";
    }
}
