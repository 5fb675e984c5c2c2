package aeterna.chaos.driver.openapi;

/** Where the values of a request come from, in the order of their tries. Generated ones come first, because they are always new. */
enum ValueStyle {
    GENERATED,
    FIELD_EXAMPLES,
    WHOLE_EXAMPLE,
    /** Generated, and any name that resembles a collection refers to a record of it. */
    GUESSED;

    boolean prefersExamples() {
        return this == FIELD_EXAMPLES || this == WHOLE_EXAMPLE;
    }
}
