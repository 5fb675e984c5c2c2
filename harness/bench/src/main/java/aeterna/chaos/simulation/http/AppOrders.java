package aeterna.chaos.simulation.http;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** The database of a generated application. Times are in seconds. */
final class AppOrders {
    private final GeneratedApp app;
    private final List<StoredOrder> rows = new ArrayList<>();
    private double fault = Double.POSITIVE_INFINITY;
    private double lastPodAsked = Double.POSITIVE_INFINITY;

    private static final class StoredOrder {
        String ref;
        String address;
        List<String> lines = List.of("socks", "boots");
        Map<String, Integer> quantities = Map.of("socks", 3, "boots", 1);
        int invoice;
        int views;
        double created;
        double paid = Double.POSITIVE_INFINITY;
        boolean lost;
        boolean unreadable;
        boolean jobLost;
        boolean onEveryPod = true;
    }

    AppOrders(GeneratedApp app) {
        this.app = app;
    }

    int create(String ref, double now) {
        var row = new StoredOrder();
        row.ref = ref;
        row.address = app.has(AppTrait.NORMALISED_TEXT) ? "mill lane" : "Mill Lane";
        if (now >= fault && app.defect() == AppDefect.FIELD_NOT_STORED) {
            row.address = null;
        }
        row.invoice = ref.hashCode();
        row.created = now;
        rows.add(row);
        return rows.size() - 1;
    }

    void pay(int id, double now) {
        rows.get(id).paid = now + (app.has(AppTrait.LAGGING_REPLICA) ? 0.5 : 0);
    }

    /** Damages the newest rows, as a failover does. */
    void fault(double now) {
        fault = now;
        var newest = rows.subList(rows.size() - app.damaged(), rows.size());
        switch (app.defect()) {
            case LOST_ROWS -> newest.forEach(row -> row.lost = true);
            case REUSED_IDS -> newest.clear();
            case UNDONE_PAYMENTS -> newest.forEach(row -> row.paid = Double.POSITIVE_INFINITY);
            case LOST_LINES -> newest.forEach(row -> row.lines = List.of("socks"));
            case SWAPPED_QUANTITIES -> newest.forEach(row -> row.quantities = Map.of("socks", 1, "boots", 3));
            case EMPTIED_FIELD -> newest.forEach(row -> row.address = null);
            case CHANGED_FIELD -> newest.forEach(row -> row.address = "High Street");
            case CHANGED_INVOICE -> newest.forEach(row -> row.invoice++);
            case SWAPPED_ROWS -> Collections.swap(rows, rows.size() - 1, rows.size() - 1 - app.damaged());
            case INCOMPLETE_POD -> newest.forEach(row -> row.onEveryPod = false);
            case UNREADABLE_ROWS -> newest.forEach(row -> row.unreadable = true);
            case STUCK_JOBS, FAILED_JOBS -> newest.forEach(row -> row.jobLost = row.created + jobTime() > now);
            default -> {}
        }
    }

    boolean unreadable(int id) {
        return id < rows.size() && rows.get(id).unreadable;
    }

    private double jobTime() {
        if (app.has(AppTrait.QUICK_JOBS)) {
            return 0;
        }
        return app.has(AppTrait.SLOW_JOBS) ? 14 : 2.8;
    }

    private String jobState(int id, double now) {
        var row = rows.get(id);
        var done = row.created + jobTime();
        if (app.has(AppTrait.JOB_BACKLOG) && done > fault && now >= fault) {
            done += row.created < fault ? 20 : 9;
        }
        if (now < done || (row.jobLost && app.defect() == AppDefect.STUCK_JOBS)) {
            return now - row.created < 0.8 ? "queued" : "running";
        }
        if (row.jobLost || (app.defect() == AppDefect.LATER_JOBS_FAIL && row.created >= fault)) {
            return "failed";
        }
        var draw = new SplittableRandom(100_000L * app.traits().size() + id).nextInt(40);
        return app.has(AppTrait.CANCELLED_JOBS) && draw == 0 ? "cancelled" : "done";
    }

    List<String> recent() {
        return rows.subList(Math.max(0, rows.size() - 5), rows.size()).stream()
                .map(row -> row.ref)
                .toList();
    }

    Optional<Map<String, Object>> read(int id, boolean onLastPod, double now) {
        if (id >= rows.size() || rows.get(id).lost || (onLastPod && !rows.get(id).onEveryPod)) {
            return Optional.empty();
        }
        if (onLastPod && app.has(AppTrait.COLD_POD) && id >= rows.size() - 5) {
            lastPodAsked = Math.min(lastPodAsked, now);
            if (now < lastPodAsked + 2) {
                return Optional.empty();
            }
        }
        var row = rows.get(id);
        row.views++;
        var cached = app.has(AppTrait.CACHE) && now < fault;
        var lines = new ArrayList<>(row.lines);
        Collections.rotate(lines, app.has(AppTrait.UNORDERED_LINES) ? row.views : 0);
        var fields = new LinkedHashMap<String, Object>();
        fields.put("id", id);
        fields.put("ref", row.ref);
        fields.put("address", row.address);
        fields.put(
                "lines",
                lines.stream()
                        .map(sku -> Map.of("sku", sku, "quantity", row.quantities.get(sku)))
                        .toList());
        fields.put("status", now >= row.paid ? "paid" : "new");
        fields.put("due", cached ? "2030-01-01T10:00:00+01:00" : "2030-01-01T09:00:00.000Z");
        fields.put("price", cached ? "10.5" : "10.50");
        fields.put("note", cached ? "" : null);
        fields.put("invoice", row.invoice);
        for (var trait : app.traits()) {
            switch (trait) {
                case TIMESTAMPS ->
                    fields.put(
                            "updatedAt",
                            Instant.ofEpochMilli((long) (1000 * (now >= row.paid ? row.paid : row.created)))
                                    .toString());
                case VIEW_COUNTER -> fields.put("views", row.views);
                case EXPIRING_LINK -> fields.put("cancelUrl", now - row.created < 15 ? "/cancel" : null);
                case BACKGROUND_JOB -> fields.put("mailed", now - row.created > 1);
                case JOB_STATE -> fields.put("state", jobState(id, now));
                case PERIODIC_JOB -> fields.put("rank", (int) now / 17);
                default -> {}
            }
        }
        fields.values().removeIf(value -> value == null && app.has(AppTrait.OMITS_EMPTY_FIELDS));
        return Optional.of(fields);
    }
}
