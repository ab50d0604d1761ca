package tocsin.server.explain;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Suggests names for a mistyped one.
final class SimilarNames {
    private static final int MAX_SUGGESTIONS = 3;
    private static final int MAX_LENGTH = 200;

    private SimilarNames() {}

    /// The closest names that contain `typed` or differ from it in about a third of its letters.
    static List<String> find(String typed, Set<String> known) {
        if (typed.length() > MAX_LENGTH || known.contains(typed)) {
            return List.of();
        }
        String wanted = lower(typed);
        return known.stream()
                .filter(name -> !name.isEmpty() && name.length() <= MAX_LENGTH)
                .map(name -> Map.entry(name, distance(wanted, lower(name))))
                .filter(each ->
                        each.getValue() <= Math.max(2, wanted.length() / 3)
                                || lower(each.getKey()).contains(wanted))
                .sorted(
                        Map.Entry.<String, Integer>comparingByValue()
                                .thenComparing(Map.Entry::getKey))
                .limit(MAX_SUGGESTIONS)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /// The Levenshtein distance.
    private static int distance(String a, String b) {
        int[] row = IntStream.rangeClosed(0, b.length()).toArray();
        for (int i = 0; i < a.length(); i++) {
            int diagonal = row[0]++;
            for (int j = 0; j < b.length(); j++) {
                int replaced = diagonal + (a.charAt(i) == b.charAt(j) ? 0 : 1);
                diagonal = row[j + 1];
                row[j + 1] = Math.min(replaced, Math.min(row[j], row[j + 1]) + 1);
            }
        }
        return row[b.length()];
    }
}
