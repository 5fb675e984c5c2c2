package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.DataOwners;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.stackfile.StackFileParser;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Names clients, leaders and experiments after their objects. A shortened name never reads as that of another workload. */
final class DraftNames {

    /** For the last words of each name of a Service or a workload, the names that end with them. */
    private final Map<String, List<String>> byEnding = new HashMap<>();

    DraftNames(List<Yaml> objects) {
        objects.stream()
                .filter(object -> object.is("Service", "kind")
                        || PodTemplates.spec(object).isPresent()
                        || DataOwners.hasOperatorPods(object))
                .map(KubeObjects::name)
                .distinct()
                .forEach(name -> endings(name).forEach(ending -> ManifestIndex.append(byEnding, ending, name)));
    }

    /** Longest first. Charts start all their names alike, so the first words say least. */
    private static Stream<String> endings(String name) {
        return Stream.iterate(
                name.replace('.', '-'), rest -> !rest.isEmpty(), rest -> rest.replaceFirst("[^-]*-?", ""));
    }

    /** A valid name that is not yet taken, and is added to those. */
    String unique(String prefix, String object, Set<String> taken) {
        var room = StackFileParser.MAX_NAME - prefix.length();
        var name = endings(object)
                .filter(ending -> ending.length() <= room)
                .findFirst()
                .filter(ending -> ending.equals(object) || List.of(object).equals(byEnding.get(ending)))
                .map(ending -> StackDraft.validName(prefix + ending));
        // A number would read as a member of a StatefulSet, or as a numbered sibling.
        for (var attempt = 0; name.isEmpty() || !taken.add(name.get()); attempt++) {
            var checksum = HexFormat.of().toHexDigits((short) (object + attempt).hashCode());
            name = Optional.of(StackDraft.validName(
                    prefix + StringUtils.abbreviateMiddle(object, "-", room - checksum.length() - 1) + "-" + checksum));
        }
        return name.get();
    }
}
