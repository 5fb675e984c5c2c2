package aeterna.chaos.format;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/** Finds the names that a mistyped one may stand for. */
public final class Nearest {
    private static final int SUGGESTIONS = 3;

    /** The maximum number of names to list in full. */
    private static final int FEW = 8;

    /** A shorter substring matches too many names. */
    private static final int SHORTEST_PART = 4;

    private Nearest() {}

    /** The known names that are close to the word, closest first; empty when none is. */
    public static List<String> to(String word, Collection<String> known) {
        int tolerance = Math.max(2, word.length() / 3);
        return ranked(word, known)
                .filter(candidate -> candidate.distance() <= tolerance
                        && candidate.distance()
                                < Math.max(word.length(), candidate.name().length()))
                .limit(SUGGESTIONS)
                .map(Candidate::name)
                .toList();
    }

    private record Candidate(String name, int distance) {}

    private static Stream<Candidate> ranked(String word, Collection<String> known) {
        String wanted = word.toLowerCase(Locale.ROOT);
        return known.stream()
                .distinct()
                .map(name -> new Candidate(name, distance(wanted, name.toLowerCase(Locale.ROOT))))
                .sorted(Comparator.comparingInt(Candidate::distance).thenComparing(Candidate::name));
    }

    /** Suggests the closest names. If none is close and there are few, lists them all. */
    public static String remedy(String word, Collection<String> known) {
        List<String> near = to(word, known);
        if (!near.isEmpty()) {
            return "Did you mean " + String.join(" or ", near) + "?";
        }
        if (known.isEmpty()) {
            return "There are none.";
        }
        return known.size() <= FEW
                ? "Valid names: " + String.join(", ", known.stream().sorted().toList()) + "."
                : "The closest names are "
                        + ranked(word, known)
                                .limit(SUGGESTIONS)
                                .map(Candidate::name)
                                .collect(Collectors.joining(", "))
                        + ".";
    }

    /** The edit distance with transpositions. A prefix of the name counts as 1, and any other substring as 2. */
    private static int distance(String word, String name) {
        if (word.length() >= 2 && name.startsWith(word)) {
            return name.length() == word.length() ? 0 : 1;
        }
        if (word.length() >= SHORTEST_PART && name.contains(word)) {
            return 2;
        }
        return new DamerauLevenshteinDistance().apply(word, name);
    }
}
