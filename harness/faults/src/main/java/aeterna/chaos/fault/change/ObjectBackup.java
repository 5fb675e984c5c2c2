package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Problem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The objects as they were before a change. They may include Secrets, so they are kept in a Secret of the testbed and not in a file. */
public record ObjectBackup(Cluster cluster, String tag) {
    private static final String PREFIX = Mark.WORD + "-backup-";

    record SavedObject(ObjectId id, ObjectNode object) {}

    record BackupContent(ChangeScope scope, List<SavedObject> objects) {}

    static boolean isBackup(ObjectNode object) {
        return ObjectId.of(object).name().startsWith(PREFIX);
    }

    private ObjectId id() {
        return new ObjectId("v1", "Secret", "kube-system", PREFIX + tag);
    }

    void save(ChangeScope scope, Map<ObjectId, ObjectNode> objects) {
        var saved = objects.entrySet().stream()
                .map(entry -> new SavedObject(entry.getKey(), entry.getValue()))
                .toList();
        var bytes = new ByteArrayOutputStream();
        try (var zip = new GZIPOutputStream(bytes)) {
            zip.write(JsonMapper.shared().writeValueAsBytes(new BackupContent(scope, saved)));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        var secret =
                JsonMapper.shared().createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata")
                .put("name", id().name())
                .put("namespace", id().namespace())
                .putObject("labels")
                .put(Mark.LABEL, "change");
        secret.putObject("data").put("objects", Base64.getEncoder().encodeToString(bytes.toByteArray()));
        cluster.objects().put(secret);
    }

    /** Does nothing without a backup: the change was never started, or is already rolled back. */
    public void restore() {
        var objects = cluster.objects();
        objects.read(id()).map(ObjectBackup::content).ifPresent(content -> {
            var before = new LinkedHashMap<ObjectId, ObjectNode>();
            content.objects().forEach(saved -> before.put(saved.id(), saved.object()));
            var now = content.scope().read(objects);
            var failures = new ArrayList<String>();
            // Configuration comes first, so that restored pods do not start with the changed one.
            var changed = content.scope().changed(before, now).stream()
                    .sorted(Comparator.comparing(id -> PodTemplates.KINDS.contains(id.kind())))
                    .toList();
            for (var id : changed) {
                try {
                    restore(id, before.get(id), now.get(id));
                } catch (Problem refused) {
                    failures.add(refused.getMessage());
                }
            }
            before.keySet().stream()
                    .filter(id -> id.kind().equals("StatefulSet"))
                    .forEach(id -> deleteWithdrawnPods(id, before.get(id)));
            if (!failures.isEmpty()) {
                throw new Problem(String.join("; ", failures), "Delete these objects, and run ./chaos heal.");
            }
            objects.delete(id());
        });
    }

    private void restore(ObjectId id, ObjectNode before, ObjectNode now) {
        if (before == null) {
            cluster.objects().delete(id);
            return;
        }
        if (now != null && now.path("metadata").has("deletionTimestamp")) {
            throw new Problem(id + " is still being deleted", "Run ./chaos heal when it is gone.");
        }
        cluster.objects().put(before);
        // A write takes over the fields that it changes. The second changes none, and so restores their managers for
        // later deployments.
        cluster.objects().put(before);
    }

    /** A StatefulSet waits for ever for an unready pod, even after its revision was withdrawn. */
    private void deleteWithdrawnPods(ObjectId id, ObjectNode before) {
        var restored = before.at("/status/updateRevision").asString("");
        cluster.pods(id.namespace(), Map.of()).stream()
                .filter(pod -> pod.owner().equals(id.toString())
                        && !pod.ready()
                        && !restored.equals(pod.labels().get("controller-revision-hash")))
                .forEach(pod -> cluster.deletePod(pod.namespace(), pod.name(), pod.uid(), Optional.empty()));
    }

    private static BackupContent content(ObjectNode secret) {
        var bytes = Base64.getDecoder().decode(secret.at("/data/objects").asString());
        try (var zip = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return JsonMapper.shared().readValue(zip.readAllBytes(), BackupContent.class);
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }
}
