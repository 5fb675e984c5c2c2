package aeterna.chaos.custom.connect;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.stackfile.LeaderSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** One round of asking a group's pods for their leader. All are asked, because two leaders show only in different responses. */
final class LeaderPoll {
    /** Below the limit of the watch on roles, so that a frozen pod does not hide the responses of the others. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final int QUOTED = 200;

    private final LeaderSpec leader;
    private final List<PodStatus> members;
    private final Map<String, String> responses = new TreeMap<>();
    private final Map<String, String> failures = new TreeMap<>();

    private LeaderPoll(LeaderSpec leader, List<PodStatus> members) {
        this.leader = leader;
        this.members = members;
    }

    /** @param members the pods that can be the leader */
    static LeaderPoll run(StackObjects objects, LeaderSpec leader, List<PodStatus> members) {
        var poll = new LeaderPoll(leader, members);
        poll.ask(leader.query().orElseThrow().requests(objects.cluster(), objects.namespace(), members));
        return poll;
    }

    private void ask(Map<String, Callable<String>> requests) {
        var threads = Executors.newCachedThreadPool(work -> {
            var thread = new Thread(work, "leader-query");
            thread.setDaemon(true);
            return thread;
        });
        var unreached = 0;
        try {
            var results = threads.invokeAll(requests.values(), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .iterator();
            for (var pod : requests.keySet()) {
                try {
                    responses.put(pod, Objects.toString(results.next().get(), ""));
                } catch (ExecutionException failed) {
                    failures.put(pod, String.valueOf(failed.getCause().getMessage()));
                    // A follower may respond with an error status or exit code, which is a Problem.
                    unreached += failed.getCause() instanceof Problem ? 0 : 1;
                } catch (CancellationException late) {
                    failures.put(pod, "no response within " + Words.of(TIMEOUT));
                    unreached++;
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while finding the leader of " + leader.name(), "Run it again.", stopped);
        } finally {
            threads.shutdownNow();
        }
        // An empty result would count as evidence against two leaders.
        if (unreached > 1 && unreached == requests.size()) {
            throw leader.place()
                    .problem(
                            "no pod of " + leader.name() + " can be asked for the leader (" + this + ")",
                            "Check the pods.");
        }
    }

    List<PodStatus> leaders() {
        return members.stream().filter(this::leads).toList();
    }

    private boolean leads(PodStatus pod) {
        var own = Optional.ofNullable(responses.get(pod.name()));
        if (leader.expect().isPresent()) {
            return own.orElse("").contains(leader.expect().get());
        }
        var address = pod.address().isEmpty() ? "" : "|" + Pattern.quote(pod.address());
        var names = Pattern.compile("(?<![A-Za-z0-9.-])(" + Pattern.quote(pod.name()) + address + ")(?![A-Za-z0-9-])")
                .asPredicate();
        // A follower may still name a leader that has stepped down.
        return own.map(names::test).orElseGet(() -> responses.values().stream().anyMatch(names));
    }

    /** What each pod said, for errors. */
    @Override
    public String toString() {
        var all = new TreeMap<>(failures);
        all.putAll(responses);
        all.replaceAll((pod, text) ->
                pod + ": " + Words.shortened(text, QUOTED).strip().replaceAll("\\s+", " "));
        return all.isEmpty() ? "there is no Ready pod to ask" : String.join("; ", all.values());
    }
}
