package aeterna.chaos.client;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Names the setting to change when a steady check shows that a client does not fit its server. */
public record ClientAdvice(EndpointSpec.Protocol protocol, boolean tls) {
    private static final String REPLICA = "READONLY |in a read-only transaction";
    private static final String REDIRECTED = "\\b(MOVED|ASK) \\d+ |CROSSSLOT ";
    private static final String SENTINEL = "(?i)unknown command .(unlink|set|get|scan).";
    private static final String TLS_REQUIRED =
            "(?i)pg_hba.conf.*(no encryption|SSL off)|(SSL|TLS) required|HTTP request.* HTTPS (server|port)";

    /** Many TLS servers only close the connection, or send an alert that the client cannot parse. */
    private static final String CLOSED =
            "(?i)connection reset|unexpected end of stream|unknown reply|unexpected status line"
                    + "|EOFException|FRAME_SIZE_ERROR|broken pipe|closed the connection";

    private static final String NO_TLS = "(?i)does not support SSL|unrecognized SSL message";
    private static final String CERTIFICATE_REQUIRED =
            "(?i)requires a valid client certificate|certificate_required|No required SSL certificate";

    /** The same reply, with advice after an error that has any. */
    public Reply addedTo(Reply reply) {
        return advice(reply.error())
                .map(advice -> new Reply(
                        reply.outcome(), reply.error() + " (" + advice + ")", reply.instance(), reply.timeline()))
                .orElse(reply);
    }

    private Optional<String> advice(String error) {
        Predicate<String> says =
                pattern -> Pattern.compile(pattern).matcher(error).find();
        boolean redis = protocol == EndpointSpec.Protocol.REDIS;
        boolean postgres = protocol == EndpointSpec.Protocol.POSTGRES;
        if ((redis || postgres) && says.test(REPLICA)) {
            return Optional.of("the client needs a Service that selects only the primary"
                    + (redis ? ", and does not ask Sentinel" : ""));
        }
        if (redis && says.test(REDIRECTED)) {
            return Optional.of("the client does not follow the redirections of Redis Cluster: use a container client");
        }
        if (redis && says.test(SENTINEL)) {
            return Optional.of(
                    "if this is Sentinel, use a Service that selects only the primary, or a container client");
        }
        if (tls && says.test(NO_TLS)) {
            return Optional.of("this port does not use TLS: remove 'tls' from the client, or use another port");
        }
        if (tls && says.test(CERTIFICATE_REQUIRED)) {
            return Optional.of("add a client certificate to the client's 'tls'");
        }
        if (!tls && (says.test(TLS_REQUIRED) || (!postgres && says.test(CLOSED)))) {
            return Optional.of("if the server requires TLS, set 'tls' for this client");
        }
        return Optional.empty();
    }
}
