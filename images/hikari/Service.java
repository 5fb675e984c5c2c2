import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.concurrent.Executors;

/** Runs one query for each request. Only the URL of the pool is set. */
public final class Service {
    /** Tomcat's default. */
    private static final int THREADS = 200;

    public static void main(String[] args) throws IOException {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(System.getenv("JDBC_URL"));
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.setExecutor(Executors.newFixedThreadPool(THREADS));
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(query(pool), -1);
            }
        });
        server.start();
    }

    private static int query(HikariDataSource pool) {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("SELECT now()");
            return 200;
        } catch (SQLException failed) {
            System.err.println(failed);
            return 500;
        }
    }
}
