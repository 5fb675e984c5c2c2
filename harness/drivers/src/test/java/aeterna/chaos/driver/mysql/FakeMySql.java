package aeterna.chaos.driver.mysql;

import aeterna.chaos.driver.LoopbackServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** A Galera member that speaks the text protocol, and lags unless a connection asks it to catch up. */
final class FakeMySql {
    private static final String OK = "\0\1\0\2\0\0\0";
    private static final String END = "\376\0\0\2\0";
    private static final String COLUMN = "\3def\0\0\0\1c\1c\14\55\0\377\0\0\0\375\0\0\0\0\0";
    private static final String GREETING = "\0128.4.0\0\1\0\0\0" + "12345678\0\017\252\55\2\0\010\0\025"
            + "\0".repeat(10) + "123456789012\0mysql_native_password\0";
    private static final int TLS_REQUEST_LENGTH = 32;

    final List<String> keys = new CopyOnWriteArrayList<>();
    final List<String> statements = new CopyOnWriteArrayList<>();
    final List<Socket> sockets = new CopyOnWriteArrayList<>();
    volatile boolean readOnly;
    volatile boolean dirtyReads;

    /** Like ProxySQL, it refuses a select outside a transaction after an untracked variable was set. */
    volatile boolean splitsReads;

    volatile String comment = "";
    volatile SSLSocketFactory tls;

    /** The error code for statements on a table; 0 for none. */
    volatile int tableError;

    final LoopbackServer server = new LoopbackServer(this::serve);

    private void serve(Socket plain) throws IOException {
        sockets.add(plain);
        var socket = plain;
        send(socket, 0, List.of(GREETING));
        var secured = receive(socket).length() == TLS_REQUEST_LENGTH;
        if (secured) {
            socket = tls.createSocket(plain, InputStream.nullInputStream(), true);
            ((SSLSocket) socket).setNeedClientAuth(true);
            receive(socket);
        }
        send(socket, secured ? 3 : 2, List.of(OK));
        var current = false;
        var locked = false;
        var inTransaction = false;
        for (var packet = receive(socket); !packet.equals("\1"); packet = receive(socket)) {
            var sql = packet.substring(1);
            statements.add(sql);
            current |= sql.contains("wsrep_sync_wait");
            locked |= splitsReads && sql.matches("set session (wsrep_dirty_reads|group_replication).*");
            inTransaction = sql.equals("begin") || (inTransaction && !sql.equals("commit"));
            send(socket, 1, locked && !inTransaction && sql.startsWith("select") ? error(9006) : answer(sql, current));
        }
    }

    private List<String> answer(String sql, boolean current) {
        var quoted = sql.contains("'") ? sql.split("'", -1)[1] : "";
        if (sql.contains("group_replication")) {
            return error(MySqlErrors.UNKNOWN_VARIABLE);
        } else if (sql.contains("chaos_") && tableError != 0) {
            return error(tableError);
        } else if (sql.startsWith("show")) {
            var value = dirtyReads ? "ON" : "OFF";
            return List.of(
                    "\2", COLUMN, COLUMN, END, (char) quoted.length() + quoted + (char) value.length() + value, END);
        } else if (sql.startsWith("select table_comment")) {
            return rows(quoted.equals("chaos_write") ? List.of(comment) : List.of());
        } else if (sql.startsWith("insert")) {
            keys.add(quoted);
        } else if (sql.equals("select @@read_only")) {
            return rows(List.of(readOnly ? "1" : "0"));
        } else if (sql.equals("select @@hostname")) {
            return rows(List.of("db-1"));
        } else if (sql.startsWith("select value")) {
            return rows(List.of(current ? "2" : "1"));
        } else if (sql.startsWith("select")) {
            return rows(keys.stream()
                    .filter(key -> current
                            && (sql.contains(" like ")
                                    ? key.startsWith(quoted.replace("%", ""))
                                    : sql.contains("'" + key + "'")))
                    .toList());
        }
        return List.of(OK);
    }

    private static List<String> error(int code) {
        return List.of("\377" + (char) (code & 0xFF) + (char) (code >> 8) + "#HY000refused");
    }

    private static List<String> rows(List<String> values) {
        var packets = new ArrayList<>(List.of("\1", COLUMN, END));
        values.forEach(value -> packets.add((char) value.length() + value));
        packets.add(END);
        return packets;
    }

    private static String receive(Socket socket) throws IOException {
        return StandardCharsets.ISO_8859_1
                .decode(LoopbackServer.read(
                        socket, LoopbackServer.read(socket, 4).getInt() & 0xFFFFFF))
                .toString();
    }

    private static void send(Socket socket, int sequence, List<String> packets) throws IOException {
        var bytes = new StringBuilder();
        for (var i = 0; i < packets.size(); i++) {
            bytes.append((char) packets.get(i).length())
                    .append("\0\0")
                    .append((char) (sequence + i))
                    .append(packets.get(i));
        }
        socket.getOutputStream().write(bytes.toString().getBytes(StandardCharsets.ISO_8859_1));
    }
}
