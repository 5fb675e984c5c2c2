package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.model.Op;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientAdviceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        postgres | false | 28000 FATAL: no pg_hba.conf entry for host "h", user "u", database "d", no encryption | set 'tls'
        postgres | true  | 28000 FATAL: no pg_hba.conf entry for host "h", user "u", database "d", SSL encryption |
        postgres | true  | 08004 The server does not support SSL.                            | remove 'tls'
        postgres | true  | 28000 FATAL: connection requires a valid client certificate       | add a client certificate
        postgres | false | ERROR: cannot execute CREATE TABLE in a read-only transaction     | only the primary
        redis    | false | READONLY You can't write against a read only replica.             | only the primary
        redis    | false | ERR unknown command 'UNLINK', with args beginning with: 'chaos:'  | Sentinel
        redis    | false | MOVED 6182 127.0.0.1:17406                                        | Redis Cluster
        redis    | false | java.net.SocketException: Connection reset                        | set 'tls'
        redis    | true  | java.net.SocketException: Connection reset                        |
        redis    | false | LOADING Redis is loading the dataset in memory                    |
        http     | false | HTTP 400 Client sent an HTTP request to an HTTPS server.          | set 'tls'
        http     | false | HTTP 500 READONLY You can't write against a read only replica.    |
        grpc     | false | not sent: SocketException: Connection reset by peer               | set 'tls'
        """)
    void onlyAMismatchOfClientAndServerGetsAdvice(String protocol, boolean tls, String error, String advice) {
        var reply = new ClientAdvice(BuiltInProtocols.named(protocol), tls).addedTo(Reply.unknown(error));

        assertThat(reply.outcome()).isEqualTo(Op.Outcome.UNKNOWN);
        if (advice == null) {
            assertThat(reply.error()).isEqualTo(error);
        } else {
            assertThat(reply.error()).startsWith(error).contains(advice);
        }
    }
}
