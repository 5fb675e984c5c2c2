package aeterna.chaos.model;

import aeterna.chaos.model.LedgerEvent.OperationsCalled;
import aeterna.chaos.model.OperationResult.CallOutcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What one client of an experiment exercised.
 *
 * @param documented whether the client has an OpenAPI document
 * @param requests the document's operations that were judged; without a document, the client's requests
 * @param leftOut the document's other operations, each with the reason
 * @param dropped the operations and fields that the release's document no longer has
 */
public record Exercised(
        String client, boolean documented, List<String> requests, Map<String, String> leftOut, List<String> dropped) {
    private static final Set<CallOutcome> UNPROVEN = Set.of(CallOutcome.NOT_EXERCISED, CallOutcome.UNDECIDED);

    /** One for each endpoint that had a client. */
    public static List<Exercised> of(History history) {
        return history.externalClients().stream()
                .map(client -> client.origin().endpoint())
                .distinct()
                .map(endpoint -> of(history, endpoint))
                .toList();
    }

    private static Exercised of(History history, String endpoint) {
        var passes = history.all(OperationsCalled.class)
                .filter(pass -> pass.origin().endpoint().equals(endpoint))
                .toList();
        if (passes.isEmpty()) {
            var requests = history.externalClients().stream()
                    .filter(client -> client.origin().endpoint().equals(endpoint))
                    .filter(client -> !client.operation().equals(client.name()))
                    .map(Client::operation)
                    .distinct();
            return new Exercised(endpoint, false, requests.toList(), Map.of(), List.of());
        }
        var leftOut = new LinkedHashMap<String, String>();
        for (var pass : passes) {
            var judged = pass.results().stream()
                    .filter(result -> !UNPROVEN.contains(result.outcome()))
                    .map(OperationResult::operation)
                    .collect(Collectors.toSet());
            pass.results().stream()
                    .filter(result -> !judged.contains(result.operation()))
                    .forEach(result -> leftOut.putIfAbsent(result.operation(), result.text()));
        }
        return new Exercised(
                endpoint,
                true,
                passes.get(0).results().stream()
                        .map(OperationResult::operation)
                        .distinct()
                        .filter(operation -> !leftOut.containsKey(operation))
                        .toList(),
                leftOut,
                passes.stream()
                        .flatMap(pass -> pass.dropped().stream())
                        .distinct()
                        .toList());
    }
}
