package aeterna.chaos.client;

import aeterna.chaos.model.Words;
import java.util.Comparator;
import java.util.List;

/** Removes credentials from error messages, which are stored in histories and reports. */
public final class Redaction {
    private static final String MASK = "[redacted]";

    /** Shorter text occurs by chance, and masking it in known words would reveal it. */
    private static final int SHORTEST = 4;

    private final List<String> secrets;

    public Redaction(List<String> secrets) {
        this.secrets = secrets.stream()
                .map(Reply::oneLine)
                .filter(secret -> secret.length() >= SHORTEST)
                .sorted(Comparator.comparing(String::length).reversed())
                .toList();
    }

    public Reply reply(Reply reply) {
        return reply.error().isEmpty() ? reply : reply.withError(of(reply.error()));
    }

    /** The text without the secrets. */
    public String of(String error) {
        var text = secrets.isEmpty() ? error : Reply.oneLine(error);
        for (var secret : secrets) {
            text = text.replace(secret, MASK);
        }
        // An error quotes the first part of a response, which may end in the middle of a secret.
        for (var end = text.length(); end > 0; end = text.lastIndexOf(Words.ELLIPSIS, end - 1)) {
            text = withoutCutSecret(text.substring(0, end)) + text.substring(end);
        }
        return text;
    }

    private String withoutCutSecret(String text) {
        var cut = 0;
        for (var secret : secrets) {
            for (var length = Math.min(secret.length(), text.length()); length >= SHORTEST && length > cut; length--) {
                if (text.regionMatches(text.length() - length, secret, 0, length)) {
                    cut = length;
                }
            }
        }
        return cut == 0 ? text : text.substring(0, text.length() - cut) + MASK;
    }
}
