package aeterna.chaos.client;

import java.util.Optional;
import java.util.regex.Pattern;

/** Names the setting to change when a steady check shows that a client does not fit its server. */
public record ClientAdvice(ClientProtocol protocol, boolean tls) {
    public static final String USE_PRIMARY = "the client needs a Service that selects only the primary";
    public static final String USE_TLS = "if the server requires TLS, set 'tls' for this client";

    private static final String TLS_REQUIRED = "(?i)(SSL|TLS) required|HTTP request.* HTTPS (server|port)";

    /** Many TLS servers only close the connection, or send an alert that the client cannot parse. */
    private static final String CLOSED =
            "(?i)connection reset|unexpected end of stream|unknown reply|unexpected status line"
                    + "|EOFException|FRAME_SIZE_ERROR|broken pipe|closed the connection";

    private static final String NO_TLS = "(?i)does not support SSL|unrecognized SSL message";
    private static final String CERTIFICATE_REQUIRED =
            "(?i)requires a valid client certificate|certificate_required|No required SSL certificate";

    /** The same reply, with advice after an error that has any. */
    public Reply addedTo(Reply reply) {
        return Optional.of(reply.error())
                .filter(error -> !error.isEmpty())
                .flatMap(error -> protocol.advice(error, tls))
                .map(advice -> reply.withError(reply.error() + " (" + advice + ")"))
                .orElse(reply);
    }

    public static Optional<String> aboutTls(String error, boolean tls) {
        return tls
                ? when(error, NO_TLS, "this port does not use TLS: remove 'tls' from the client, or use another port")
                        .or(() -> when(error, CERTIFICATE_REQUIRED, "add a client certificate to the client's 'tls'"))
                : when(error, TLS_REQUIRED + "|" + CLOSED, USE_TLS);
    }

    public static Optional<String> when(String error, String pattern, String advice) {
        return Pattern.compile(pattern).matcher(error).find() ? Optional.of(advice) : Optional.empty();
    }
}
