package aeterna.chaos.yaml;

/** Replaces a range of a file's text. Lines and columns count from 0, and the end is exclusive. */
public record Edit(int startLine, int startColumn, int endLine, int endColumn, String text) {}
