package aeterna.chaos.model;

/** The stages of a recovery, in order. */
public enum Stage {
    /** Until the responsible component detects the failure. */
    DETECT("detect", "detecting the failure"),
    /** Until a successor is chosen. */
    DECIDE("decide", "choosing a successor"),
    /** Until the successor has the role. */
    PROMOTE("promote", "promoting the successor"),
    /** Until traffic is routed to the successor. */
    PUBLISH("publish endpoints", "routing traffic to the successor"),
    /** Until the clients' requests succeed again. */
    RECONNECT("reconnect", "reconnecting");

    private final String words;
    private final String activity;

    Stage(String words, String activity) {
        this.words = words;
        this.activity = activity;
    }

    /** The subject of a sentence about its duration. */
    public String activity() {
        return activity;
    }

    @Override
    public String toString() {
        return words;
    }
}
