package aeterna.chaos.probe;

import aeterna.chaos.client.ClientAdvice;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.client.protocol.ExtensionEndpoint;
import aeterna.chaos.extension.Registry;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.probe.ProbeRun.RunAnswer;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.LedgerKeys;
import aeterna.chaos.workload.Workload;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Handles a probe's requests. The harness repeats a request whose response was lost. Thread-safe. */
final class ProbeWorker implements AutoCloseable {
    /** Changes with the plan and the requests: an older image would ignore what it does not know, such as an expected answer. */
    static final String VERSION = "14";

    private final String process = UUID.randomUUID().toString();
    private final ProbePlan plan;
    private final Timekeeper time;
    private final Map<String, CustomEndpoint> endpoints = new LinkedHashMap<>();
    private final Map<String, ClientAdvice> advice = new HashMap<>();
    private Optional<ProbeRun> run = Optional.empty();

    ProbeWorker(ProbePlan plan, Timekeeper time) {
        this.plan = plan;
        this.time = time;
        var protocols = Registry.load(ClientProtocol.class, BuiltInProtocols.ALL, List.of());
        for (var client : plan.clients()) {
            var protocol = protocols
                    .find(client.protocol())
                    .orElseThrow(() -> new Problem(
                            "the probe image has no driver for '" + client.protocol() + "'",
                            "Build it from the harness's package."));
            var spec = NamespaceRoutes.appliedTo(client.endpoint());
            endpoints.put(spec.name(), ExtensionEndpoint.of(protocol, spec));
            advice.put(spec.name(), new ClientAdvice(protocol, spec.tls().isPresent()));
        }
    }

    /** Responds even to an invalid request, so that the harness can detect a restart. */
    ProbeAnswer answer(String request, List<String> arguments) {
        try {
            return answerTo(request, arguments);
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            return answer(Reply.fail(String.valueOf(invalid.getMessage())));
        } catch (LinkageError missing) {
            // After an Error, the JDK's HTTP server leaves the connection open, which looks like a network problem.
            return answer(Reply.fail("the probe image cannot load a class: " + missing));
        }
    }

    private ProbeAnswer answerTo(String request, List<String> arguments) {
        return switch (request) {
            case "now" -> answer(Reply.ok("", 0));
            case "version" ->
                answer(arguments.get(0).equals(VERSION) ? Reply.ok("", 0) : Reply.fail("its version is " + VERSION));
            case "start" -> answer(start(Long.parseLong(arguments.get(0)), arguments.get(1)));
            case "share" ->
                answer(run(arguments.get(0))
                        .shareOldKeys(arguments.get(1), List.of(arguments.get(2).split(",", -1))));
            case "baseline" -> answer(run(arguments.get(0)).endBaseline());
            case "entries" ->
                answer(run(arguments.get(0))
                        .entries(Long.parseLong(arguments.get(1)), Boolean.parseBoolean(arguments.get(2))));
            case "read-back" -> answer(run(arguments.get(0)).readBack(Long.parseLong(arguments.get(1))));
            case "end" -> answer(end(Long.parseLong(arguments.get(0))));
            case "ping" -> answer(ping(arguments.get(0)));
            case "risk" -> answer(risk(endpoint(arguments.get(0))::replicationRisk));
            case "eviction" -> answer(risk(endpoint(arguments.get(0))::evictionRisk));
            case "prove" -> answer(endpoint(arguments.get(0)).prove(arguments.get(1), arguments.get(2)));
            case "confirm" -> answer(endpoint(arguments.get(0)).confirm(arguments.get(1), arguments.get(2)));
            case "keeps" ->
                answer(endpoint(arguments.get(0)).keepsKeys() ? Reply.ok("", 0) : Reply.fail("it keeps no keys"));
            case "find" ->
                find(endpoint(arguments.get(0)), List.of(arguments.get(1).split(",", -1)));
            case "reach" -> reach(arguments.get(0).split(",", -1));
            case "forget" -> answer(attempt(endpoint(arguments.get(0))::deleteAll));
            case "remove" -> answer(removeTestData(endpoint(arguments.get(0))));
            default -> throw new IllegalArgumentException("unknown request '" + request + "'");
        };
    }

    private ProbeAnswer answer(Reply reply) {
        return answer(new RunAnswer(reply, List.of(), true));
    }

    private ProbeAnswer answer(RunAnswer run) {
        return new ProbeAnswer(process, time.nanos(), run.reply(), run.entries(), run.over(), List.of());
    }

    private Reply ping(String client) {
        var reply = endpoint(client).ping();
        return advice.get(client).addedTo(reply);
    }

    /** FAIL for a risk, and UNKNOWN if the server could not be checked. */
    private static Reply risk(Callable<Optional<String>> check) {
        try {
            return check.call().map(Reply::fail).orElse(Reply.ok("", 0));
        } catch (Exception unchecked) {
            return Reply.unknown(Words.of(unchecked));
        }
    }

    /** Answers with the copies of each key that has a definite answer. */
    private ProbeAnswer find(CustomEndpoint endpoint, List<String> keys) {
        var copies = new HashMap<String, Integer>();
        try {
            var lookup = endpoint.lookup();
            if (lookup.isPresent()) {
                lookup.get().find(keys).forEach((key, found) -> copies.put(key, found ? 1 : 0));
            } else {
                for (var group : keys.stream()
                        .collect(Collectors.groupingBy(LedgerKeys::prefixOf))
                        .entrySet()) {
                    var stored = endpoint.storedKeys(group.getKey());
                    group.getValue().forEach(key -> copies.put(key, stored.getOrDefault(key, 0)));
                }
            }
        } catch (Exception unread) {
            return answer(Reply.fail(Words.of(unread)));
        }
        var read = Entry.ReadBack.of(time.nanos(), endpoint.toString(), "", true, copies);
        return answer(new RunAnswer(Reply.ok("", 0), List.of(read), true));
    }

    private ProbeAnswer reach(String... addresses) {
        var tries = Stream.of(addresses)
                .map(address -> ConnectionAttempt.connect(address, time))
                .toList();
        return new ProbeAnswer(process, time.nanos(), Reply.ok("", 0), List.of(), true, tries);
    }

    private synchronized Reply start(long number, String place) {
        var last = run.map(ProbeRun::number).orElse(-1L);
        if (number < last) {
            return Reply.fail("run " + number + " has ended, the current run is " + last);
        }
        if (number == last) {
            return Reply.ok("", 0);
        }
        run.ifPresent(ProbeRun::close);
        run = Optional.empty();
        var work = plan.clients().stream()
                .map(client -> client.work()
                        .through(
                                new PlacedEndpoint(
                                        endpoints.get(client.endpoint().name()), place),
                                client.api(),
                                Optional.empty()))
                .toArray(Workload[]::new);
        try {
            run = Optional.of(new ProbeRun(number, place, Workload.together(work), time));
            return Reply.ok("", 0);
        } catch (RuntimeException refused) {
            return Reply.fail(Words.of(refused));
        }
    }

    private synchronized ProbeRun run(String number) {
        return run.filter(one -> one.number() == Long.parseLong(number))
                .orElseThrow(() -> new IllegalArgumentException("there is no run " + number));
    }

    private synchronized Reply end(long number) {
        run.filter(one -> one.number() == number).ifPresent(ProbeRun::close);
        return Reply.ok("", 0);
    }

    private CustomEndpoint endpoint(String client) {
        return Optional.ofNullable(endpoints.get(client))
                .orElseThrow(() -> new IllegalArgumentException("there is no client " + client));
    }

    /** Stops the clients first, because they would create their storage again. */
    private synchronized Reply removeTestData(CustomEndpoint endpoint) {
        run.ifPresent(ProbeRun::close);
        return attempt(endpoint::removeTestData);
    }

    private interface DataRemoval {
        void run() throws Exception;
    }

    private static Reply attempt(DataRemoval removal) {
        try {
            removal.run();
            return Reply.ok("", 0);
        } catch (Exception refused) {
            return Reply.fail(Words.of(refused));
        }
    }

    @Override
    public synchronized void close() {
        run.ifPresent(ProbeRun::close);
        endpoints.values().forEach(CustomEndpoint::release);
        endpoints.clear();
    }
}
