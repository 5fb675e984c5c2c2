package aeterna.chaos.client;

import aeterna.chaos.model.LedgerEvent;

/** Takes what a client finds out besides the results of its requests. */
@FunctionalInterface
public interface ClientNotices {
    ClientNotices IGNORED = (kind, text) -> {};

    /** Takes a text without credentials. */
    void notice(LedgerEvent.Notice kind, String text);
}
