package aeterna.chaos.workload.container;

import aeterna.chaos.workload.process.ClientProcess;
import aeterna.chaos.workload.process.OperationLine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Asks a container client for keys until each has a definite answer. It can be resumed, also with another instance. Thread-safe. */
final class KeySearch {
    private static final int IN_FLIGHT = 64;

    private final Deque<String> unasked = new ArrayDeque<>();
    private final List<String> failed = new ArrayList<>();
    private final Map<String, Integer> found = new HashMap<>();
    private int inFlight;
    private String error = "";

    KeySearch(Collection<String> keys) {
        unasked.addAll(keys);
    }

    /** Asks for the keys that have no answer yet, and returns at once. Does nothing while an earlier round is under way. */
    void resume(ClientProcess process) {
        synchronized (this) {
            if (inFlight > 0) {
                return;
            }
            unasked.addAll(failed);
            failed.clear();
            inFlight = IN_FLIGHT;
        }
        for (var i = 0; i < IN_FLIGHT; i++) {
            next(process);
        }
    }

    /** Uses one of the in-flight slots for the next key, or frees it. */
    private void next(ClientProcess process) {
        while (true) {
            var key = take(process.failure().isEmpty());
            if (key == null) {
                return;
            }
            var noted = process.ask(ClientProcess.FIND, key).handle((line, failure) -> note(key, line, failure));
            // A loop, because a chain of callbacks that are already complete would overflow the stack.
            if (!noted.isDone()) {
                var _ = noted.thenRun(() -> next(process));
                return;
            }
        }
    }

    private synchronized String take(boolean usable) {
        var key = usable ? unasked.poll() : null;
        if (key == null) {
            inFlight--;
        }
        return key;
    }

    private synchronized boolean note(String key, OperationLine line, Throwable failure) {
        if (failure != null || !line.ok()) {
            failed.add(key);
            error = failure != null ? failure.getMessage() : line.error();
            return false;
        }
        if (line.copies().orElseThrow() > 0) {
            found.put(key, line.copies().orElseThrow());
        }
        return true;
    }

    /** Whether the round has ended. */
    synchronized boolean idle() {
        return inFlight == 0;
    }

    /** How many keys have no definite answer, once the round has ended. */
    synchronized int unanswered() {
        return unasked.size() + failed.size();
    }

    synchronized String lastError() {
        return error;
    }

    /** The stored keys with their numbers of copies, once the round has ended. */
    synchronized Map<String, Integer> found() {
        return found;
    }

    /** Whether each of its keys that has a definite answer is stored, once the round has ended. */
    synchronized Map<String, Boolean> answers(Collection<String> keys) {
        return keys.stream()
                .filter(key -> !unasked.contains(key) && !failed.contains(key))
                .collect(Collectors.toMap(key -> key, found::containsKey));
    }
}
