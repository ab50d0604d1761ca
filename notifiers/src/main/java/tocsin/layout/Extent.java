package tocsin.layout;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;

/// How much of a notification one attempt at its message shows.
///
/// @param alerts how many alerts are listed
/// @param maxText the characters of one text or address
record Extent(int alerts, boolean hasLabels, int maxText) {
  /// An alert may have one text or link for each so many characters of `maxText`.
  private static final int PER_PART = 32;

  /// The texts, each as one block.
  List<Block> texts(Collection<List<String>> texts) {
    var blocks = new ArrayList<Block>();
    for (List<String> lines : texts.stream().limit(maxText / PER_PART).toList()) {
      blocks.add(text(String.join("\n", lines), Annotations.linksIn(lines)));
    }
    return blocks;
  }

  Block text(String text, List<Link> links) {
    return new Block(
        Block.Style.TEXT,
        Lines.cut(text, maxText),
        Optional.empty(),
        Optional.empty(),
        links(links));
  }

  List<Link> links(List<Link> links) {
    return links.stream()
        .filter(link -> link.url().length() <= maxText)
        .limit(maxText / PER_PART)
        .toList();
  }

  /// A block with the labels; empty if there are none, or no room for them.
  Optional<Block> labels(String prefix, Labels labels) {
    if (!hasLabels || labels.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new Block(Block.Style.SMALL, prefix + Lines.labels(labels)));
  }
}
