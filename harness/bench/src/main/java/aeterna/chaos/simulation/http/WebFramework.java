package aeterna.chaos.simulation.http;

/** How an application behaves with a framework's defaults and conventions. */
public enum WebFramework {
    RAILS(true, 422, ""),
    DJANGO(true, 403, ""),
    LARAVEL(false, 419, "data"),
    SPRING(false, 403, ""),
    EXPRESS(false, 401, "result"),
    GO(false, 401, "");

    /** Whether it has forms, redirects and HTML pages instead of JSON. */
    final boolean pages;

    /** The status of a write whose session or CSRF token is unknown. */
    final int staleSession;

    /** The key that wraps a JSON answer; empty for none. */
    final String envelope;

    WebFramework(boolean pages, int staleSession, String envelope) {
        this.pages = pages;
        this.staleSession = staleSession;
        this.envelope = envelope;
    }
}
