package aeterna.chaos.driver.openapi;

/** No request can be derived from a part of a document. The message is the reason, as results show it. */
final class CannotGenerate extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CannotGenerate(String reason) {
        super(reason, null, false, false);
    }
}
