package aeterna.chaos.draft;

import aeterna.chaos.client.ApiDescription;
import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.http.ApiKeys;
import aeterna.chaos.client.http.ApiScope;
import aeterna.chaos.model.Problem;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The OpenAPI document of a repository.
 *
 * @param file relative to the stack file
 */
public record DraftApi(String file, ApiDescription description) {
    /** Each costs a run of the parser. */
    private static final int MOST_CANDIDATES = 10;

    /** The valid document that is nearest to the root. */
    static Optional<DraftApi> find(RepositoryBuilds repository, Path directory) {
        return Stream.of("(?i).*(openapi|swagger).*", "(?i)(.*[._-])?(api|apis|api-?docs?|spec|schema)([._-]v\\d+)?")
                .flatMap(name -> repository.named(name + "\\.(ya?ml|json)").limit(MOST_CANDIDATES))
                .flatMap(file -> read(file, directory).stream())
                .findFirst();
    }

    private static Optional<DraftApi> read(Path file, Path directory) {
        try {
            return Optional.of(
                    new DraftApi(StackDraft.relative(file, directory), ApiKeys.read(file, Optional.empty())));
        } catch (Problem other) {
            return Optional.empty();
        }
    }

    /** Whether a client can read back what it creates. */
    boolean hasRecords() {
        return ApiScope.hasRecords(description);
    }

    ClientDraft addedTo(ClientDraft client) {
        return client.with(ApiKeys.OPENAPI.name(), file)
                .guessed("this Service has its " + description.operations().size() + " operations");
    }
}
