package aeterna.chaos.client;

import java.util.Optional;

/** Parses OpenAPI documents. It is a service, because only the module of the drivers has the library. */
public interface ApiDocumentReader {
    /**
     * Throws a {@link aeterna.chaos.model.Problem} for an invalid document.
     *
     * @param name what errors call the document
     * @param basePath replaces the path of its first server
     */
    ApiDescription read(String name, String text, Optional<String> basePath);
}
