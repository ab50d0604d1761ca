package tocsin.gotemplate.html;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import tocsin.gotemplate.parse.Tree;
import tocsin.gotemplate.value.Quotes;

/// Makes an escaped copy of a template for each position in the document from which it is called.
public final class Escaper {
  private static final int MAX_DEPTH = 600;
  private static final int MAX_BLOCKS = 1_000_000;

  private final Function<String, Optional<Tree>> templates;
  private final SequencedMap<CallSite, Variant> variants = new LinkedHashMap<>();
  private final Map<String, Tree> escaped = new HashMap<>();
  private int depth;
  private int blocks;

  private record CallSite(String template, Position start) {}

  /// An escaped copy. While it is being built, `end` is a guess that recursive calls rely on.
  static final class Variant {
    final String name;
    Position end;
    private boolean reused;

    private Variant(String name, Position end) {
      this.name = name;
      this.end = end;
    }
  }

  /// Creates an escaper that looks templates up by name.
  public Escaper(Function<String, Optional<Tree>> templates) {
    this.templates = templates;
  }

  /// Returns escaped copies of a template and those that it calls. They need [HtmlFunctions].
  public Map<String, Tree> escape(String name) throws EscapeException {
    variants.clear();
    escaped.clear();
    depth = 0;
    blocks = 0;
    Position end = variant(name, Position.TEXT, () -> "").end;
    if (!end.equals(Position.TEXT)) {
      throw new EscapeException("ends in a non-text context: " + GoNotation.of(end));
    }
    return Map.copyOf(escaped);
  }

  Variant variant(String name, Position start, Supplier<String> caller) throws EscapeException {
    var site = new CallSite(name, start);
    Variant known = variants.get(site);
    if (known != null) {
      known.reused = true;
      return known;
    }
    Tree tree =
        templates
            .apply(name)
            .orElseThrow(
                () -> new EscapeException(caller.get(), "no such template " + Quotes.quote(name)));
    var variant =
        new Variant(start.equals(Position.TEXT) ? name : name + "\0" + variants.size(), start);
    variants.put(site, variant);
    for (int attempt = 0; attempt < 2; attempt++) {
      var flow = new FlowAnalysis(this, tree);
      FlowAnalysis.Path body = flow.follow(tree.root(), start);
      Position guess = variant.end;
      variant.end = Objects.requireNonNull(body.end());
      if (!variant.reused || guess.equals(variant.end)) {
        escaped.put(variant.name, new Tree(name, tree.source(), tree.text(), body.block()));
        return variant;
      }
      // Copies made since this one may rely on the wrong guess.
      while (!variants.lastEntry().getKey().equals(site)) {
        variants.pollLastEntry();
      }
    }
    throw new EscapeException(
        tree.place(tree.root()), "cannot compute output context for template " + name);
  }

  void enterBlock() throws EscapeException {
    depth++;
    blocks++;
    if (depth > MAX_DEPTH) {
      throw new EscapeException("blocks and template calls nest deeper than " + MAX_DEPTH);
    }
    if (blocks > MAX_BLOCKS) {
      throw new EscapeException("more than " + MAX_BLOCKS + " blocks to escape");
    }
  }

  void leaveBlock() {
    depth--;
  }
}
