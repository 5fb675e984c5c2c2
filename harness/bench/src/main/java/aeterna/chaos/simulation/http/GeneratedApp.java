package aeterna.chaos.simulation.http;

import aeterna.chaos.model.Verdict;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A shop with ordinary traits and at most one defect.
 *
 * @param damaged how many rows a defect in the data affects
 */
public record GeneratedApp(WebFramework framework, Set<AppTrait> traits, AppDefect defect, int damaged) {
    public static GeneratedApp of(long seed) {
        var random = new SplittableRandom(seed);
        var framework = List.of(WebFramework.values()).get(random.nextInt(WebFramework.values().length));
        var traits = EnumSet.allOf(AppTrait.class);
        traits.removeIf(trait -> random.nextInt(100) >= percentWith(trait));
        var sound = new GeneratedApp(framework, traits, AppDefect.NONE, 0);
        var defects = Stream.of(AppDefect.values()).filter(sound::canHave).toList();
        return random.nextBoolean() || sound.has(AppTrait.USED_UP_QUOTA)
                ? sound
                : new GeneratedApp(
                        framework, traits, defects.get(random.nextInt(defects.size())), 1 << random.nextInt(7));
    }

    private static int percentWith(AppTrait trait) {
        return switch (trait) {
            case LOGIN, JOB_STATE -> 70;
            case USED_UP_QUOTA -> 3;
            default -> 30;
        };
    }

    private boolean canHave(AppDefect other) {
        var checked = !has(AppTrait.UNCHECKED_WRITES);
        // Slow jobs in a backlog end after the run.
        var showsJobs = checked
                && !framework.pages
                && has(AppTrait.JOB_STATE)
                && !(has(AppTrait.SLOW_JOBS) && has(AppTrait.JOB_BACKLOG));
        return switch (other) {
            case NONE -> false;
            case NO_WRITES, LONG_OUTAGE, LOAD_SHEDDING -> true;
            case NO_LOGIN, LATE_LOGIN, SOME_LOGINS_FAIL -> has(AppTrait.LOGIN);
            case STUCK_JOBS, FAILED_JOBS -> showsJobs && !has(AppTrait.QUICK_JOBS);
            case LATER_JOBS_FAIL -> showsJobs;
            case EMPTY_LIST -> !checked && !framework.pages && !has(AppTrait.DRAINING_LIST);
            case UNDONE_PAYMENTS -> checked && has(AppTrait.PAYMENT);
            // A page has no fields, so only the text that was written can be found in it.
            case CHANGED_INVOICE, SWAPPED_QUANTITIES -> checked && !framework.pages;
            default -> checked;
        };
    }

    boolean has(AppTrait trait) {
        return traits.contains(trait);
    }

    public Verdict rightVerdict() {
        if (defect != AppDefect.NONE) {
            return Verdict.BROKEN;
        }
        return has(AppTrait.USED_UP_QUOTA) ? Verdict.VOID : Verdict.HELD;
    }

    /** Its client in a stack file. */
    public String client() {
        var keys = new ArrayList<>(List.of("http: 'web:80/orders'"));
        var redirect = framework.pages ? ", expect: {status: 302}" : "";
        if (has(AppTrait.LOGIN)) {
            keys.add("secret: user");
            keys.add("login: {to: /login, form: {u: '${username}', p: '${password}'}, save: {csrf: {cookie: csrf}}"
                    + redirect + "}");
            keys.add("headers: {X-CSRF-Token: '${csrf}'}");
        }
        var create = framework.pages
                ? "form: {ref: '${id}', address: Mill Lane, first: socks, second: boots, status: new}"
                : """
    post: '{"ref": "${id}", "address": "Mill Lane", "lines": [{"sku": "socks"}, {"sku": "boots"}],
      "status": "new", "due": "2030-01-01T10:00:00+01:00", "price": 10.50, "note": ""}'""";
        var save =
                has(AppTrait.PAYMENT) || !has(AppTrait.UNCHECKED_WRITES) ? ", save: {order: {header: Location}}" : "";
        var status = has(AppTrait.PAYMENT_BY_ACTION) && !framework.pages ? "" : ", form: {status: paid}";
        var pay = has(AppTrait.PAYMENT) ? ", {method: PATCH, to: '${order}'" + status + redirect + "}" : "";
        keys.add("write: [{" + create + redirect + save + "}" + pay + "]");
        if (!has(AppTrait.UNCHECKED_WRITES)) {
            keys.add("read: '${order}'");
            if (has(AppTrait.PERIODIC_JOB) && !framework.pages) {
                keys.add("ignore: [rank]");
            }
        }
        return String.join("\n", keys);
    }
}
