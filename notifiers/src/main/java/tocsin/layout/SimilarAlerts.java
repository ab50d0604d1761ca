package tocsin.layout;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Places;
import tocsin.integration.CommonLabels;
import tocsin.labels.Labels;

/// Many alerts of one rule, as one text and one line for each alert.
///
/// A line of an annotation that differs only by the alerts' own labels appears once, with `…` in
/// their place. Any other line stays with its alert, so no value is lost.
final class SimilarAlerts {
  /// Fewer alerts are easier to read with their whole texts.
  static final int MIN_ALERTS = 6;

  private static final String MASK = "…";
  private static final Pattern MASKED_ADDRESS = Pattern.compile("://\\S*" + MASK);
  private static final int MAX_LABELS = 300;

  /// A shorter value could be part of a text by chance.
  private static final int MIN_RECOGNISED = 4;

  private final List<Member> members = new ArrayList<>();

  /// The lines that all the alerts have, with their masks.
  private final Map<Position, String> shared;

  /// One line of one annotation.
  private record Position(String annotation, int line) {}

  private record Member(Entry entry, Map<Position, String> lines, List<Link> links) {}

  /// @param annotations gives those of an alert that the message does not show elsewhere
  SimilarAlerts(List<Entry> entries, Function<Entry, Annotations> annotations) {
    for (Entry entry : entries) {
      Annotations own = annotations.apply(entry);
      members.add(new Member(entry, byPosition(own), own.links()));
    }
    Labels equal = CommonLabels.of(entries.stream().map(each -> each.alert().labels()).toList());
    shared = masked(members.getFirst(), equal);
    for (Member member : members) {
      shared.entrySet().retainAll(masked(member, equal).entrySet());
    }
    // With a mask in it, an address could not be opened.
    shared.values().removeIf(MASKED_ADDRESS.asPredicate());
  }

  private static Map<Position, String> byPosition(Annotations annotations) {
    var lines = new LinkedHashMap<Position, String>();
    annotations
        .texts()
        .forEach((name, text) -> {
          for (int line = 0; line < text.size(); line++) {
            lines.put(new Position(name, line), text.get(line));
          }
        });
    return lines;
  }

  /// An alert's lines without the values of the labels in which the alerts differ.
  private static Map<Position, String> masked(Member member, Labels equal) {
    var lines = new LinkedHashMap<>(member.lines());
    String values =
        member.entry().alert().labels().filter(name -> !equal.has(name)).toMap().values().stream()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    if (!values.isEmpty()) {
      // A value must not match part of a word or number, as 1 would in 1.5.
      var value =
          Pattern.compile(
              "(?<![\\p{L}\\p{N}]|\\d[.,])(?:" + values + ")(?![\\p{L}\\p{N}]|[.,]\\d)");
      lines.replaceAll((_, line) -> value.matcher(line).replaceAll(MASK));
    }
    return lines;
  }

  /// The lines that all the alerts have, by annotation.
  Collection<List<String>> sharedTexts() {
    var texts = new LinkedHashMap<String, List<String>>();
    shared.forEach((position, line) ->
        texts.computeIfAbsent(position.annotation(), _ -> new ArrayList<>()).add(line));
    texts.values().removeIf(lines -> String.join("", lines).isBlank());
    return texts.values();
  }

  List<Link> sharedLinks() {
    var links = new ArrayList<>(members.getFirst().links());
    members.forEach(member -> links.retainAll(member.links()));
    return links;
  }

  /// One block for each alert, with what sets it apart.
  ///
  /// @param shown the labels that the message shows for the whole list
  List<Block> lines(Labels shown, Instant now, Extent extent) {
    boolean statesDiffer =
        members.stream().map(each -> state(each.entry(), now)).distinct().count() > 1;
    List<Link> sharedLinks = sharedLinks();
    var blocks = new ArrayList<Block>();
    for (Member member : members) {
      var own = new LinkedHashMap<>(member.lines());
      own.keySet().removeAll(shared.keySet());
      List<String> text = List.copyOf(own.values());
      var links = new ArrayList<>(member.links());
      links.removeAll(sharedLinks);
      links.addAll(Annotations.linksIn(text));
      String state = statesDiffer ? state(member.entry(), now) : "";
      blocks.add(extent.text(line(member.entry().labelsBeyond(shown), state, text), links));
    }
    return blocks;
  }

  private static String state(Entry entry, Instant now) {
    return entry.duration(now) + (entry.isAcknowledged() ? ", acknowledged" : "");
  }

  /// The place, the labels that nothing else in the line names, the state, and the alert's text.
  private static String line(Labels labels, String state, List<String> text) {
    String place = Lines.place(labels);
    String named = place + "\n" + String.join("\n", text);
    Labels unnamed =
        labels
            .without(Places.label(labels).stream().toList())
            .filter(name ->
                labels.get(name).length() < MIN_RECOGNISED || !named.contains(labels.get(name)));
    String start =
        Stream.of(place, Lines.cut(Lines.labels(unnamed), MAX_LABELS), state)
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" · "));
    return switch (text.size()) {
      case 0 -> "• " + start;
      case 1 -> "• " + start + " · " + text.getFirst().strip();
      default -> "• " + start + "\n" + String.join("\n", text);
    };
  }
}
