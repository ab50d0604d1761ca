package tocsin.server.configs;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.patch.ChangeDelta;
import com.github.difflib.patch.Chunk;
import com.github.difflib.patch.Patch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Compares documents line by line, in the unified format.
public final class Differences {
  private static final int CONTEXT_LINES = 3;

  /// The cost of a comparison is quadratic, so a longer change is shown as one replacement.
  private static final int MAX_COMPARED_LINES = 2_000;

  private Differences() {}

  /// The changes to the text and to each template; empty if there are none. An empty document does
  /// not exist.
  public static List<String> of(String name, Optional<Content> before, Optional<Content> after) {
    var lines =
        new ArrayList<>(
            of(name, before.map(Content::text).orElse(""), after.map(Content::text).orElse("")));
    Map<String, String> old = before.map(Content::templates).orElse(Map.of());
    Map<String, String> now = after.map(Content::templates).orElse(Map.of());
    var templates = new TreeSet<>(old.keySet());
    templates.addAll(now.keySet());
    for (String template : templates) {
      lines.addAll(of(template, old.getOrDefault(template, ""), now.getOrDefault(template, "")));
    }
    return lines;
  }

  /// The changes to a text; empty if its lines are the same.
  public static List<String> of(String name, String before, String after) {
    List<String> old = before.lines().toList();
    List<String> now = after.lines().toList();
    if (old.equals(now)) {
      return List.of();
    }
    return UnifiedDiffUtils.generateUnifiedDiff(name, name, old, patch(old, now), CONTEXT_LINES);
  }

  private static Patch<String> patch(List<String> old, List<String> now) {
    int shorter = Math.min(old.size(), now.size());
    int start = 0;
    while (start < shorter && old.get(start).equals(now.get(start))) {
      start++;
    }
    int end = 0;
    while (start + end < shorter && old.reversed().get(end).equals(now.reversed().get(end))) {
      end++;
    }
    List<String> removed = old.subList(start, old.size() - end);
    List<String> added = now.subList(start, now.size() - end);
    if (removed.size() + added.size() <= MAX_COMPARED_LINES) {
      return DiffUtils.diff(old, now);
    }
    var patch = new Patch<String>();
    patch.addDelta(new ChangeDelta<>(new Chunk<>(start, removed), new Chunk<>(start, added)));
    return patch;
  }
}
