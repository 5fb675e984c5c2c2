package aeterna.chaos.custom.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeUseTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        false | {kind: Deployment, spec: {template: {spec: {volumes: [{emptyDir: {}}]}}}}
        true  | {kind: Deployment, spec: {template: {spec: {volumes: [{ephemeral: {volumeClaimTemplate: {spec: {a: b}}}}]}}}}
        true  | {kind: StatefulSet, spec: {volumeClaimTemplates: [{metadata: {name: data}}]}}
        true  | {kind: PersistentVolumeClaim}
        true  | {kind: RoleBinding, roleRef: {name: operator}}
        """)
    void claimsAndPermissionsCount(boolean possible, String object) {
        assertThat(VolumeUse.isPossible(CustomManifests.parse("test", object))).isEqualTo(possible);
    }
}
