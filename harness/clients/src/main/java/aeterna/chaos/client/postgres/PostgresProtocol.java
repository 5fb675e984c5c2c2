package aeterna.chaos.client.postgres;

import aeterna.chaos.client.ClientAdvice;
import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientDraft.PortMatch;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.client.ServicePort.Variable;
import aeterna.chaos.client.SqlEndpoint;
import aeterna.chaos.client.tcp.TcpGreeting;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@code postgres}: inserts and selects through JDBC. */
public record PostgresProtocol() implements ClientProtocol {
    @Override
    public String name() {
        return "postgres";
    }

    @Override
    public String description() {
        return "`SERVICE:PORT/DATABASE`. The client creates the table `chaos_write` and inserts rows. Requires"
                + " `secret`, or `username` and a client"
                + " certificate. Parameters after `?` are passed to the JDBC driver.";
    }

    @Override
    public Set<Feature> features() {
        return Set.of(
                Feature.WRITES,
                Feature.DURABLE,
                Feature.TLS,
                Feature.NAMES_INSTANCE,
                Feature.LIMITED_CONNECTIONS,
                Feature.REGISTERS,
                Feature.TRANSACTIONS,
                Feature.TIMELINES);
    }

    @Override
    public Authentication authentication() {
        return Authentication.REQUIRED;
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(ClientKeys.RISK_REPLICATION, ClientKeys.RECONNECT_ON_ERROR);
    }

    @Override
    public List<UrlScheme> schemes() {
        return List.of(new UrlScheme("postgres", 5432, false), new UrlScheme("postgresql", 5432, false));
    }

    @Override
    public void validate(String path, Arguments client) {
        if (path.isEmpty() || path.startsWith("?")) {
            throw new Problem(
                    "the address has no database name", "Use SERVICE:PORT/DATABASE, such as \"db-rw:5432/shop\".");
        }
        // The JDBC driver gets the parameters, and lets these override the address.
        if (path.matches("(?i).*[?&]((pg)?(host|port)|service)=.*")) {
            throw new Problem("a connection parameter cannot change the host or port", "Use SERVICE:PORT/DATABASE.");
        }
        if (client.find(ClientKeys.TLS).flatMap(tls -> tls).isPresent()
                && path.matches("(?i).*[?&]ssl\\w*(=.*|&.*)?")) {
            throw new Problem("an ssl connection parameter would override 'tls'", "Remove the parameter.");
        }
    }

    @Override
    public CustomEndpoint endpoint(EndpointSpec client) {
        var credentials = client.credentials().orElseThrow();
        var login = new SqlEndpoint.Login(credentials.username(), credentials.password(), client.path());
        return new SqlEndpoint(
                client.name(),
                client.address(),
                login,
                true,
                client.deadline(),
                client.tls(),
                client.get(ClientKeys.RECONNECT_ON_ERROR));
    }

    /** PostgreSQL negotiates TLS in plain text, so a closed connection says nothing about TLS. */
    @Override
    public Optional<String> advice(String error, boolean tls) {
        if (error.contains("in a read-only transaction")) {
            return Optional.of(ClientAdvice.USE_PRIMARY);
        }
        return tls
                ? ClientAdvice.aboutTls(error, true)
                : ClientAdvice.when(
                        error, "(?i)pg_hba.conf.*(no encryption|SSL off)|(SSL|TLS) required", ClientAdvice.USE_TLS);
    }

    @Override
    public Optional<ClientDraft> draft(ServicePort port) {
        return port.named("[56]432|postgres.*|pgbouncer")
                ? Optional.of(client(port).matchedBy(PortMatch.STORE_NAME))
                : Optional.empty();
    }

    private ClientDraft client(ServicePort port) {
        if (port.mayReachReplica()) {
            return TcpGreeting.POSTGRES.draft(port.address(), TcpGreeting.REPLICA);
        }
        var known = port.variable("POSTGRES(QL)?_PASSWORD", "PATRONI_SUPERUSER_PASSWORD|PGPASSWORD_SUPERUSER");
        var password = known.or(() -> port.variable(
                        ".*POSTGRES(QL)?_PASSWORD", "(?!.*(REPL|CHECK|MONITOR|EXPORTER|POOL_ADMIN)).*PASS(WORD)?"))
                .filter(Variable::stored);
        if (password.isEmpty()) {
            return TcpGreeting.POSTGRES.draft(port.address(), TcpGreeting.NO_SECRET);
        }
        var user = port.variable(
                "POSTGRES(QL)?_USER(NAME)?",
                "PATRONI_SUPERUSER_USERNAME|PGUSER_SUPERUSER",
                ".*POSTGRES(QL)?_USER(NAME)?");
        var database = port.variable("POSTGRES(QL)?_(DB|DATABASE)")
                .flatMap(Variable::text)
                .filter(text -> text.matches("[\\w.-]+"));
        var userName = user.flatMap(Variable::text).filter(text -> text.matches("[\\w.-]+"));
        // The official image names the database after the user.
        var draft = ClientDraft.of(
                        this, port.address() + "/" + database.or(() -> userName).orElse("postgres"))
                .guessedUnless(database.isPresent(), "the database name")
                .withPassword(password.get(), known.isPresent());
        if (user.isEmpty() || !user.get().storedWith(password.get())) {
            draft = draft.with("username", userName.orElse("postgres"))
                    .guessedUnless(userName.isPresent(), "the default superuser");
        } else if (!user.get().key().equals("username")) {
            draft = draft.with("usernameKey", user.get().key());
        }
        return port.withTlsIfNeeded(draft);
    }
}
