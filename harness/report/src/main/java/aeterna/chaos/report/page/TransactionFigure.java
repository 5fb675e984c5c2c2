package aeterna.chaos.report.page;

import static aeterna.chaos.report.page.ProofFigure.at;

import aeterna.chaos.format.Html;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.TransactionProof;
import aeterna.chaos.model.TransactionProof.ProofStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws the transactions that prove a violation as boxes, one below the other, with an arrow for each dependency. */
record TransactionFigure(Html page) {
    private static final int CHARACTER = 8;
    private static final int LINE = 20;
    private static final int PADDING = 10;
    private static final int GAP = 44;
    private static final int DETOUR = 60;
    private static final int LONGEST_LINE = 110;

    void write(History history) {
        history.all(Finding.class)
                .forEach(finding -> finding.transactionProof().ifPresent(proof -> {
                    page.element("h3", "", "Proof of the violation: " + finding.label());
                    page.element(
                            "p",
                            "class=\"quiet\"",
                            "Each box is a transaction, with its operations on the keys that matter."
                                    + " A ww, wr or rw arrow points to a transaction that must come later,"
                                    + " so no serial order has a cycle of them."
                                    + " Times are seconds, as in the timeline. The key kN is stored as "
                                    + proof.transactions().get(0).keyPrefix() + "N.");
                    draw(proof, Timeline.zero(history));
                    page.raw("<ul>");
                    proof.steps().forEach(step -> page.element("li", "", step.because()));
                    page.raw("</ul><details><summary>The same proof as text</summary>");
                    page.element("pre", "", String.join("\n", proof.lines())).raw("</details>\n");
                }));
    }

    private void draw(TransactionProof proof, long zero) {
        var boxes = IntStream.range(0, proof.transactions().size())
                .mapToObj(index -> lines(index, proof.transactions().get(index), zero))
                .toList();
        var width = 2 * PADDING
                + CHARACTER
                        * boxes.stream()
                                .flatMap(List::stream)
                                .mapToInt(String::length)
                                .max()
                                .orElseThrow();
        var tops = new ArrayList<>(List.of(1));
        boxes.forEach(box -> tops.add(tops.getLast() + LINE * box.size() + PADDING + GAP));
        page.raw(
                "<div class=\"wide\"><svg class=\"proof\" role=\"img\" aria-label=\"The proof that the text below describes\" width=\""
                        + (width + 2 * DETOUR) + "\" height=\"" + (tops.get(boxes.size()) - GAP + 1) + "\">\n");
        for (var index = 0; index < boxes.size(); index++) {
            var box = boxes.get(index);
            page.raw("<rect class=\"" + (proof.transactions().get(index).ok() ? "transaction" : "op-unknown") + "\" "
                    + at(1, tops.get(index)) + " width=\"" + width + "\" height=\"" + (LINE * box.size() + PADDING)
                    + "\" rx=\"4\"/>");
            for (var line = 0; line < box.size(); line++) {
                page.element(
                        "text",
                        (line == 0 ? "class=\"name\" " : "") + at(PADDING, tops.get(index) + LINE * (line + 1)),
                        box.get(line));
            }
        }
        proof.steps().stream().filter(step -> step.from() != step.to()).forEach(step -> arrow(step, tops, width));
        page.raw("</svg></div>\n");
    }

    /** An arrow to the next box goes straight down, and any other around the right side. */
    private void arrow(ProofStep step, List<Integer> tops, int width) {
        int from = tops.get(step.from());
        int to = tops.get(step.to());
        var down = step.to() == step.from() + 1;
        var path = down
                ? "M" + DETOUR + " " + (to - GAP) + "V" + to + "m-5 -9l5 9l5 -9"
                : "M" + (width + 1) + " " + (from + LINE) + "h" + DETOUR + "V" + (to + LINE) + "h-" + DETOUR
                        + "m9 -5l-9 5l9 5";
        page.raw("\n<path class=\"dependency\" d=\"" + path + "\"/>");
        page.element(
                "text",
                down ? at(DETOUR + PADDING, to - LINE) : at(width + DETOUR + PADDING, (from + to) / 2 + LINE),
                step.label());
    }

    private static List<String> lines(int index, Transaction transaction, long zero) {
        var heading = String.format(
                Locale.ROOT,
                "%s: %s, %.3f to %.3f",
                TransactionProof.name(index),
                transaction.origin(),
                (transaction.sent() - zero) / 1e9,
                (transaction.ended() - zero) / 1e9);
        return Stream.concat(
                        Stream.of(heading),
                        transaction.actions().stream().map(action -> Html.shorten(action, LONGEST_LINE)))
                .toList();
    }
}
