package aeterna.chaos.fakes;

import aeterna.chaos.fakes.FakeApiServer.Asked;
import aeterna.chaos.yaml.Yaml;
import java.util.List;

/** What is allowed by roles, as authorization reads them. */
record FakeRoles(List<FakeRoles.Rule> rules) {
    /** One rule of a role; of a ClusterRole, whose namespace is empty, it counts everywhere. */
    private record Rule(String namespace, Yaml rule) {
        boolean allows(Asked asked) {
            return (namespace.isEmpty() || namespace.equals(asked.namespace()))
                    && has("apiGroups", asked.group())
                    && has("resources", asked.resource())
                    && has("verbs", asked.verb())
                    && (rule.find("resourceNames").isEmpty() || has("resourceNames", asked.name()));
        }

        private boolean has(String key, String value) {
            return rule.listAt(key).stream().map(Yaml::text).anyMatch(one -> one.equals(value) || one.equals("*"));
        }
    }

    static FakeRoles of(String manifest) {
        return new FakeRoles(Yaml.parseAll("roles", manifest).stream()
                .filter(role -> role.textAt("kind").orElse("").endsWith("Role"))
                .flatMap(role -> role.listAt("rules").stream()
                        .map(rule ->
                                new Rule(role.textAt("metadata", "namespace").orElse(""), rule)))
                .toList());
    }

    boolean allow(Asked asked) {
        return rules.stream().anyMatch(rule -> rule.allows(asked));
    }
}
