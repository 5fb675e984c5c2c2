package aeterna.chaos.client.http;

import aeterna.chaos.client.Reply;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tells a record from "not found", from another key's record and from an answer that is no record at all. Services say "not found" in many
 * ways, so it compares with what the healthy service answered for a key that was never written.
 *
 * @param echoes how often an answer names a record that does not exist
 * @param saysNotFound whether a missing record has the status 404 or 410
 * @param servesPages whether a missing record is an HTML page
 * @param lists whether an answer may have records that were not asked for
 */
record HttpAnswers(RecordMatcher matcher, int echoes, boolean saysNotFound, boolean servesPages, boolean lists) {
    private static final Pattern PAGE = Pattern.compile("\\s*<(!doctype html|html)", Pattern.CASE_INSENSITIVE);

    /**
     * Learns from the answer for a key that was never written.
     *
     * @param answer empty for 404 and 410
     * @param sent the keys that may be stored
     * @param lists whether the service is already known to return records that were not asked for
     */
    static HttpAnswers of(
            RecordMatcher matcher, String key, Optional<String> answer, Collection<String> sent, boolean lists) {
        var body = answer.orElse("");
        return new HttpAnswers(
                matcher,
                matcher.occurrences(body, key),
                answer.isEmpty(),
                isPage(body),
                lists || matcher.otherRecord(body, key, sent).isPresent());
    }

    /** The meaning of a 2xx response to the read of a key. */
    Reply reply(String key, int code, String body, Collection<String> sent) {
        if (matcher.occurrences(body, key) > echoes) {
            return Reply.found(true);
        }
        var other = lists ? Optional.<String>empty() : matcher.otherRecord(body, key, sent);
        if (other.isPresent()) {
            return Reply.wrong("the record with " + other.get());
        }
        return noRecord(key, body) ? Reply.fail("no record in " + HttpOnce.said(code, body)) : Reply.found(false);
    }

    /** Whether a 2xx response is neither about the key nor the service's way to say "not found". */
    boolean noRecord(String key, String body) {
        return (unexpectedPage(body) || (saysNotFound && !lists && !body.isBlank())) && !matcher.names(body, key);
    }

    /** Whether it is an HTML page from a service that has none for a missing record. */
    boolean unexpectedPage(String body) {
        return !servesPages && isPage(body);
    }

    private static boolean isPage(String body) {
        return PAGE.matcher(body).lookingAt();
    }
}
