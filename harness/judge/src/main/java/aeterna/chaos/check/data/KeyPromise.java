package aeterna.chaos.check.data;

/** A consistency promise about the operations of one client on keys. A violation is a fact. */
interface KeyPromise extends SafetyPromise {
    /** The client's name; empty for all clients. */
    String client();

    /** The id without the client. */
    String family();

    @Override
    default String id() {
        return client().isEmpty() ? family() : family() + "." + client();
    }

    /** The promise's text, with the client if there is one. */
    default String naming(String text) {
        return client().isEmpty() ? text : text + " (" + client() + ")";
    }
}
