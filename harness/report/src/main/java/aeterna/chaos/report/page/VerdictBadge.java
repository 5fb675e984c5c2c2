package aeterna.chaos.report.page;

import aeterna.chaos.format.Html;
import aeterna.chaos.model.Verdict;
import java.util.Locale;
import java.util.Map;

/** Renders verdicts and scenario names consistently across the page. */
final class VerdictBadge {
    private static final Map<Verdict, String> OF = Map.of(Verdict.HELD, "✓", Verdict.BROKEN, "✗", Verdict.VOID, "∅");

    private VerdictBadge() {}

    static String of(Verdict verdict) {
        return OF.get(verdict);
    }

    /** The CSS class, such as {@code held}. */
    static String style(Verdict verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }

    static void badge(Html page, Verdict verdict) {
        page.raw("<span class=\"badge " + style(verdict) + "\"><span aria-hidden=\"true\">" + of(verdict) + "</span> "
                + verdict + "</span>");
    }

    /** Long names may be broken after the class. */
    static void scenario(Html page, String name) {
        var dot = name.indexOf('.') + 1;
        page.text(name.substring(0, dot)).raw("<wbr>").text(name.substring(dot));
    }
}
