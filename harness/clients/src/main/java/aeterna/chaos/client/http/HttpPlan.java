package aeterna.chaos.client.http;

import aeterna.chaos.client.ExpectedAnswer;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.TemplateEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All requests of an HTTP client.
 *
 * @param poll the requests that always succeed while the service works
 * @param login empty for a client without one
 * @param write empty for a client that only reads
 * @param read empty if writes are not read back
 * @param headers for every request
 * @param credentials the values of {@code ${username}} and {@code ${password}}
 * @param places the file and line of each of the client's keys, if they are known
 * @param loggedOut text in a response that shows that the session has ended
 * @param loginEvery the interval of the logins that are measured
 */
public record HttpPlan(
        List<HttpStep> poll,
        List<HttpStep> login,
        List<HttpStep> write,
        Optional<RecordRead> read,
        Map<String, String> headers,
        Map<String, String> credentials,
        Map<String, String> places,
        Optional<String> loggedOut,
        Duration loginEvery) {

    /**
     * How a written record is read.
     *
     * @param stored text that shows that the record exists, if the response does not contain its key
     * @param mentions as in {@link TemplateEndpoint.Write}
     * @param expires whether the service deletes old records by design
     * @param notFound the response for a missing record, besides 404 and 410
     * @param ignored the names of the fields that are not compared
     */
    public record RecordRead(
            HttpStep request,
            Optional<String> stored,
            int mentions,
            boolean expires,
            Optional<HttpStep.ResponseCheck> notFound,
            List<String> ignored) {}

    public static HttpPlan of(TemplateEndpoint.Dialogue dialogue) {
        return new HttpPlan(
                List.of(HttpStep.of("GET", dialogue.path(), Optional.empty(), dialogue.expected())),
                List.of(),
                dialogue.write().stream()
                        .map(write ->
                                HttpStep.of(write.method(), write.path(), Optional.of(write.body()), write.expected()))
                        .toList(),
                dialogue.write()
                        .map(write -> new RecordRead(
                                HttpStep.of(
                                        write.readBody().isPresent() ? "POST" : "GET",
                                        write.readBack(),
                                        write.readBody(),
                                        ExpectedAnswer.SUCCESS),
                                Optional.empty(),
                                write.mentions(),
                                false,
                                Optional.empty(),
                                List.of())),
                dialogue.headers(),
                Map.of(),
                Map.of(),
                Optional.empty(),
                Duration.ZERO);
    }

    /** The same poll and login, with other records and headers. */
    HttpPlan with(List<HttpStep> otherWrite, Optional<RecordRead> otherRead, Map<String, String> otherHeaders) {
        return new HttpPlan(
                poll, login, otherWrite, otherRead, otherHeaders, credentials, places, loggedOut, loginEvery);
    }

    /** The names of the values that the write saves and the read needs. */
    public List<String> savedForRead() {
        return read.stream()
                .flatMap(one -> Placeholder.names(one.request().templates()).stream())
                .filter(name -> write.stream().anyMatch(step -> step.saves().containsKey(name)))
                .toList();
    }

    /** Whether the read names a record only by what its write saved, such as an id that the server assigned. */
    boolean readsBySavedValue() {
        return !savedForRead().isEmpty()
                && sentBy(List.of(read.orElseThrow().request())).isEmpty();
    }

    /** The placeholders that these requests send, including those in the client's headers. */
    public List<Placeholder> sentBy(List<HttpStep> steps) {
        return Placeholder.in(Stream.concat(steps.stream().map(HttpStep::templates), headers.values().stream())
                .collect(Collectors.joining(" ")));
    }

    /** Such as {@code 'login' at stack.yaml:7}. */
    public String named(String key) {
        return "'" + key + "'" + (places.containsKey(key) ? " at " + places.get(key) : "");
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return poll.stream().map(HttpStep::toString).collect(Collectors.joining(", then "));
    }
}
