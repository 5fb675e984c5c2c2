package aeterna.chaos.driver.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MySqlGrantsTest {
    @ParameterizedTest
    @CsvSource({
        "ALL PRIVILEGES ON *.*, true",
        "'SELECT, SUPER ON *.*', true",
        "READ_ONLY ADMIN ON *.*, true",
        "'CONNECTION_ADMIN,ROLE_ADMIN ON *.*', true",
        "ALL PRIVILEGES ON `shop`.*, false",
        "USAGE ON *.*, false"
    })
    void onlyGlobalAdministrativePrivilegesOverrideReadOnly(String grant, boolean overrides) {
        assertThat(MySqlEndpoint.overridesReadOnly("GRANT " + grant + " TO `app`@`%`"))
                .isEqualTo(overrides);
    }
}
