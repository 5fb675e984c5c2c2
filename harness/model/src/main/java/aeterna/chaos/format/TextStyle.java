package aeterna.chaos.format;

/** How text stands out on a terminal. */
public enum TextStyle {
    PLAIN(""),
    BOLD("\u001b[1m"),
    FAINT("\u001b[2m"),
    GOOD("\u001b[32m"),
    WARNING("\u001b[33m"),
    BAD("\u001b[1;31m");

    private static final String RESET = "\u001b[0m";

    private final String code;

    TextStyle(String code) {
        this.code = code;
    }

    /** The text in this style, or unchanged without colours. */
    public String apply(String text, boolean colours) {
        return colours && this != PLAIN && !text.isEmpty() ? code + text + RESET : text;
    }
}
