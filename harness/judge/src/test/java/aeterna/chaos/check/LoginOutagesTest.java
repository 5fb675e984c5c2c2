package aeterna.chaos.check;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.LedgerEvent.Notice;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Verdict;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginOutagesTest {
    private static final Client CLIENT =
            new Client("user", Op.Kind.READ, Op.Connection.NEW, ofMillis(100), ofSeconds(2), 400);
    private static final Map<Character, Notice> KINDS =
            Map.of('+', Notice.LOGIN_SUCCEEDED, '-', Notice.LOGIN_FAILED, '?', Notice.LOGIN_RATE_LIMITED);

    /** Times are seconds after the fault. The other requests fail for the first of them, and the limit is 20 s. */
    @ParameterizedTest
    @CsvSource({
        "0, +2 -12 +14, HELD",
        "0, -2 -4 -8 +16, HELD",
        "0, -2 -4 -8 -16 +26, VOID",
        "0, -2 -4 -8 -16 -26 +36, BROKEN",
        "0, -2 +4 -14 +16 -26 +28, BROKEN",
        "0, +2 -12, VOID",
        "0, -2 +4 -14 +16 +26, VOID",
        "0, -2 +4 -14 +16 +17 +18 +19 +20 +21 +22 +23 +24 +25 +26 +27, HELD",
        "0, ?2 ?22, VOID",
        "0, +2 ?12 ?32, VOID",
        "0, +2 ?12 +32, HELD",
        "19, -2 -4 +21, HELD",
        "18, -19 -21 +25, BROKEN"
    })
    void loginsMustKeepTheLimitToo(int outage, String logins, Verdict verdict) {
        var histories = new Histories()
                .client(CLIENT)
                .ok(0, 100)
                .act(9_990)
                .fail(100, 100 + 10 * outage)
                .ok(100 + 10 * outage, 700);
        for (var login : logins.split(" ", -1)) {
            histories.add(new LedgerEvent.ClientNoticed(
                    ofSeconds(10 + Long.parseLong(login.substring(1))).toNanos(),
                    "user",
                    KINDS.get(login.charAt(0)),
                    ""));
        }
        assertThat(Promises.servedAgainWithin(ofSeconds(20))
                        .judge(histories.end().history())
                        .verdict())
                .isEqualTo(verdict);
    }
}
