package aeterna.chaos.report.page;

import aeterna.chaos.format.Html;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/** Draws the operations that prove a consistency violation, with a lane for each process, and lists them in a table. */
record ProofFigure(Html page) {
    private static final int CHARACTER = 8;
    private static final int LANE = 40;
    private static final int BAR = 26;
    private static final int MARGIN = 40;

    void write(History history) {
        history.all(Finding.class).filter(finding -> !finding.proof().isEmpty()).forEach(finding -> {
            var proof = finding.proof();
            var zero = Timeline.zero(history);
            page.element("h3", "", "Proof of the violation: " + finding.label());
            page.element(
                    "p",
                    "class=\"quiet\"",
                    "Operations on the key " + proof.get(0).key()
                            + ", which starts absent. A bar spans from request to response."
                            + " The axis shows their order and is not to scale. Times are seconds, as in the timeline."
                            + (proof.stream().anyMatch(op -> op.outcome() == KeyOutcome.UNKNOWN)
                                    ? " An unknown write may also take effect later, or never."
                                    : "")
                            + (proof.get(0).workload() == KeyOp.KeyWorkload.REGISTER
                                    ? " A compare-and-set appears as a write if its comparison does not matter."
                                    : ""));
            draw(proof, zero);
            page.raw("<details><summary>The same operations as a table</summary><div class=\"wide\"><table><thead>");
            page.row("th", List.of("Process", "Operation", "Sent (s)", "Ended (s)"))
                    .raw("</thead><tbody>\n");
            proof.forEach(op -> page.row(
                    "td", List.of(op.origin(), op.action(), seconds(op.sent() - zero), seconds(op.ended() - zero))));
            page.raw("</tbody></table></div></details>\n");
        });
    }

    /** Timestamps are spaced evenly, because millisecond operations may be a minute apart. */
    private void draw(List<KeyOp> proof, long zero) {
        var lanes = proof.stream().map(ProofFigure::lane).distinct().sorted().toList();
        var moments = proof.stream()
                .flatMapToLong(op -> LongStream.of(op.sent(), op.ended()))
                .distinct()
                .sorted()
                .boxed()
                .toList();
        var left = MARGIN
                + CHARACTER * lanes.stream().mapToInt(String::length).max().orElseThrow();
        var step = CHARACTER
                * Math.max(
                        11,
                        2
                                + proof.stream()
                                        .mapToInt(op -> op.action().length())
                                        .max()
                                        .orElseThrow());
        var width = left + step * moments.size();
        var bottom = LANE * lanes.size();
        page.raw("<div class=\"wide\"><svg class=\"proof\" role=\"img\" aria-label=\"The operations in the table"
                + " below\" width=\""
                + width + "\" height=\"" + (bottom + BAR) + "\">\n");
        for (var index = 0; index < moments.size(); index++) {
            var x = left + step * index;
            page.raw("<path d=\"M" + x + " 0V" + bottom + "\"/>");
            page.element("text", "class=\"moment\" " + at(x, bottom + 16), seconds(moments.get(index) - zero));
        }
        for (var index = 0; index < lanes.size(); index++) {
            page.element("text", at(0, LANE * index + 24), lanes.get(index));
        }
        for (var op : proof) {
            var x = left + step * moments.indexOf(op.sent());
            var y = LANE * lanes.indexOf(lane(op)) + (LANE - BAR) / 2;
            var length = Math.max(3, left + step * moments.indexOf(op.ended()) - x);
            var kind = op.reads() ? "read" : op.outcome().name().toLowerCase(Locale.ROOT);
            page.raw("\n<rect class=\"op-" + kind + "\" " + at(x, y) + " width=\"" + length + "\" height=\"" + BAR
                    + "\" rx=\"4\"/>");
            page.element("text", at(x + CHARACTER, y + 17), op.action());
        }
        page.raw("</svg></div>\n");
    }

    private static String lane(KeyOp op) {
        return Html.shorten(op.origin(), 48);
    }

    /** The position attributes of an SVG element. */
    static String at(int x, int y) {
        return "x=\"" + x + "\" y=\"" + y + "\"";
    }

    private static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, 9).setScale(4, RoundingMode.HALF_UP).toPlainString();
    }
}
