package org.example;

import java.util.UUID;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Stores notes in PostgreSQL. Anyone can read them, and writing needs a login. */
@SpringBootApplication
@RestController
public class Notes {
    record Note(Long id, String text) {}

    record Session(String token) {}

    private final JdbcClient database;
    private final String password;

    Notes(JdbcClient database, @Value("${notes.password}") String password) {
        this.database = database;
        this.password = password;
    }

    public static void main(String[] args) {
        SpringApplication.run(Notes.class, args);
    }

    @GetMapping("/health")
    String health() {
        return "ok";
    }

    @PostMapping("/login")
    Session login(@RequestParam("password") String given) {
        if (!given.equals(password)) {
            throw new ResponseStatusException(HttpStatus.UNAUTHORIZED);
        }
        var token = UUID.randomUUID().toString();
        database.sql("INSERT INTO sessions VALUES (?, now() + interval '1 hour')")
                .param(token)
                .update();
        return new Session(token);
    }

    @PostMapping("/notes")
    Note create(@RequestHeader("Token") String token, @RequestBody Note note) {
        return database.sql(
                        "INSERT INTO notes (text) SELECT ? FROM sessions WHERE token = ? AND expires > now() RETURNING *")
                .params(note.text(), token)
                .query(Note.class)
                .optional()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.UNAUTHORIZED));
    }

    @GetMapping("/notes/{id}")
    ResponseEntity<Note> find(@PathVariable("id") long id) {
        return ResponseEntity.of(database.sql("SELECT * FROM notes WHERE id = ?")
                .param(id)
                .query(Note.class)
                .optional());
    }
}
