package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Op;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientAdviceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        POSTGRES | false | 28000 FATAL: no pg_hba.conf entry for host "h", user "u", database "d", no encryption | set 'tls'
        POSTGRES | true  | 28000 FATAL: no pg_hba.conf entry for host "h", user "u", database "d", SSL encryption |
        POSTGRES | true  | 08004 The server does not support SSL.                            | remove 'tls'
        POSTGRES | true  | 28000 FATAL: connection requires a valid client certificate       | add a client certificate
        POSTGRES | false | ERROR: cannot execute CREATE TABLE in a read-only transaction     | only the primary
        REDIS    | false | READONLY You can't write against a read only replica.             | only the primary
        REDIS    | false | ERR unknown command 'UNLINK', with args beginning with: 'chaos:'  | Sentinel
        REDIS    | false | MOVED 6182 127.0.0.1:17406                                        | Redis Cluster
        REDIS    | false | java.net.SocketException: Connection reset                        | set 'tls'
        REDIS    | true  | java.net.SocketException: Connection reset                        |
        REDIS    | false | LOADING Redis is loading the dataset in memory                    |
        HTTP     | false | HTTP 400 Client sent an HTTP request to an HTTPS server.          | set 'tls'
        HTTP     | false | HTTP 500 READONLY You can't write against a read only replica.    |
        GRPC     | false | not sent: SocketException: Connection reset by peer               | set 'tls'
        """)
    void onlyAMismatchOfClientAndServerGetsAdvice(
            EndpointSpec.Protocol protocol, boolean tls, String error, String advice) {
        var reply = new ClientAdvice(protocol, tls).addedTo(Reply.unknown(error));

        assertThat(reply.outcome()).isEqualTo(Op.Outcome.UNKNOWN);
        if (advice == null) {
            assertThat(reply.error()).isEqualTo(error);
        } else {
            assertThat(reply.error()).startsWith(error).contains(advice);
        }
    }
}
