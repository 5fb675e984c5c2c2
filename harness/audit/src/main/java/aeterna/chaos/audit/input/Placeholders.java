package aeterna.chaos.audit.input;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds numeric fields that hold something else, such as {@code replicas: ${REPLICAS}}. No rule can check those. */
final class Placeholders {
    private static final Set<String> COUNTS = Set.of(
            "replicas",
            "instances",
            "minReplicas",
            "maxReplicas",
            "minReplicaCount",
            "maxReplicaCount",
            "minAvailable",
            "maxUnavailable",
            "maxSurge",
            "maxSkew",
            "minDomains",
            "containerPort",
            "hostPort",
            "failureThreshold",
            "successThreshold",
            "backoffLimit",
            "partition",
            "revisionHistoryLimit");

    /** These take a name as well as a number. */
    private static final Set<String> PORTS = Set.of("port", "targetPort");

    /** The keys below these are the user's own. */
    private static final Set<String> FREE_FORM =
            Set.of("metadata", "selector", "matchLabels", "nodeSelector", "parameters", "labels", "annotations");

    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d+(\\.0+)?%?");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9-]+");
    private static final int SHOWN = 60;

    private Placeholders() {}

    /** A message for each such field in the object's spec. */
    static List<String> in(Yaml object) {
        var found = new ArrayList<String>();
        if (!KubeObjects.kind(object).equals("CustomResourceDefinition")) {
            object.at("spec").ifPresent(spec -> collect(object, "spec", spec, found));
        }
        return found;
    }

    private static void collect(Yaml object, String key, Yaml value, List<String> found) {
        if (value.isMapping() && !FREE_FORM.contains(key)) {
            value.map().forEach((inner, below) -> collect(object, inner, below, found));
        } else if (value.isList()) {
            value.list().forEach(item -> collect(object, "", item, found));
        } else if (value.isText() && !value.isEmpty() && isPlaceholder(key, value.text())) {
            found.add(value.place() + ": " + key + " of " + KubeObjects.id(object) + " is '"
                    + Words.shortened(value.text(), SHOWN)
                    + "', not a number; substitute the value before the audit");
        }
    }

    private static boolean isPlaceholder(String key, String text) {
        if (PORTS.contains(key)) {
            return !NAME.matcher(text).matches() && !NUMBER.matcher(text).matches();
        }
        return (COUNTS.contains(key) || key.endsWith("Seconds"))
                && !NUMBER.matcher(text).matches();
    }
}
