package org.example;

import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

/** An ordinary API client, which knows nothing about the harness. */
final class NotesClient {
    private final RestClient http;
    private final String token;

    NotesClient(String url, String password) {
        var connections = new SimpleClientHttpRequestFactory();
        connections.setConnectTimeout(2000);
        connections.setReadTimeout(5000);
        http = RestClient.builder().baseUrl(url).requestFactory(connections).build();
        token = http.post()
                .uri("/login?password={password}", password)
                .retrieve()
                .body(Notes.Session.class)
                .token();
    }

    Notes.Note create(String text) {
        return http.post()
                .uri("/notes")
                .header("Token", token)
                .contentType(MediaType.APPLICATION_JSON)
                .body(new Notes.Note(null, text))
                .retrieve()
                .body(Notes.Note.class);
    }

    Optional<Notes.Note> find(String id) {
        try {
            return Optional.of(http.get().uri("/notes/{id}", id).retrieve().body(Notes.Note.class));
        } catch (HttpClientErrorException.NotFound missing) {
            return Optional.empty();
        }
    }
}
