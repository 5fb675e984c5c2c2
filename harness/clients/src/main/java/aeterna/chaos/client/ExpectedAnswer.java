package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * What an HTTP answer must look like to count as served: {@code ExpectedAnswer.status(200).containing("pong")}.
 *
 * @param status the status code; 0 for any 2xx
 * @param body text that the body must contain; empty for any body. For a write, {@code ${id}} stands for the key
 */
@API(status = STABLE)
public record ExpectedAnswer(int status, String body) {
    /** Any 2xx with a complete body. */
    public static final ExpectedAnswer SUCCESS = new ExpectedAnswer(0, "");

    /** @throws IllegalArgumentException when the status is no final HTTP status */
    public ExpectedAnswer {
        if (status != 0 && (status < 200 || status > 599)) {
            throw new IllegalArgumentException("the expected status must be between 200 and 599, not " + status);
        }
    }

    /** Exactly that status, with any body. */
    public static ExpectedAnswer status(int status) {
        return new ExpectedAnswer(status, "");
    }

    /** The same status, with a body that contains the text. */
    public ExpectedAnswer containing(String text) {
        return new ExpectedAnswer(status, text);
    }
}
