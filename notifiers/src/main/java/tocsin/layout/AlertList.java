package tocsin.layout;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.AlarmText;
import tocsin.alert.Places;
import tocsin.integration.CommonLabels;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.layout.Block.Style;
import tocsin.layout.Entry.Change;

/// The blocks of a message: what all alerts share, and then the new, the still firing and the
/// resolved ones. Not thread-safe.
final class AlertList {
  private static final int MAX_NAMES = 6;

  /// About so many whole alerts fit a phone's screen.
  private static final int FIRST_SCREEN = 3;

  private final List<Entry> entries;
  private final Instant now;
  private final String externalUrl;
  private final Labels sharedLabels;
  private final Labels sharedAnnotations;
  private final Optional<Breakdown> breakdown;

  /// The alerts that may be listed. If there is no room for all, the last ones give way.
  private final List<Entry> candidates;

  private final Map<Change, List<Entry>> sections = new EnumMap<>(Change.class);
  private final Map<List<Object>, List<Entry>> kinds = new LinkedHashMap<>();

  /// @param entries the worst first
  AlertList(List<Entry> entries, Room room, Instant now, String externalUrl) {
    this.entries = entries;
    this.now = now;
    this.externalUrl = externalUrl;
    sharedLabels = Entry.sharedLabels(entries);
    sharedAnnotations = CommonLabels.of(entries.stream().map(AlertList::annotations).toList());
    for (Entry entry : entries) {
      sections.computeIfAbsent(entry.change(), _ -> new ArrayList<>()).add(entry);
      kinds.computeIfAbsent(entry.kind(), _ -> new ArrayList<>()).add(entry);
    }
    boolean allResolved = entries.getFirst().isResolved();
    breakdown =
        Breakdown.of(entries.stream().filter(each -> each.isResolved() == allResolved).toList());
    candidates = candidates(room);
  }

  /// The most severe alerts. Among equally severe ones, each kind gets a place before any gets a
  /// second. The first alert of each section follows, since it may be why the message is sent. Last
  /// come further alerts that take only one line each.
  private List<Entry> candidates(Room room) {
    Set<Entry> firstOfKind =
        kinds.values().stream().map(List::getFirst).collect(Collectors.toSet());
    List<Entry> worstFirst =
        entries.stream()
            .sorted(
                Comparator.comparing(Entry::isResolved)
                    .thenComparingInt(Entry::rank)
                    .thenComparing(each -> !firstOfKind.contains(each)))
            .toList();
    var listed = new LinkedHashSet<Entry>();
    worstFirst.stream().limit(room.maxAlerts()).forEach(listed::add);
    sections.values().forEach(section -> listed.add(section.getFirst()));
    for (Entry entry : worstFirst) {
      List<Entry> kind = kinds.getOrDefault(entry.kind(), List.of());
      if (listed.size() < room.maxLines()
          && kind.size() >= SimilarAlerts.MIN_ALERTS
          && listed.contains(kind.getFirst())) {
        listed.add(entry);
      }
    }
    return List.copyOf(listed);
  }

  List<Entry> candidates() {
    return candidates;
  }

  /// The links in the annotations that all alerts share.
  List<Link> sharedLinks() {
    return Annotations.of(sharedAnnotations).links();
  }

  Optional<Link> details(Entry entry) {
    return Link.of("Details", externalUrl + "/alerts/" + entry.alert().fingerprint());
  }

  List<Block> blocks(Extent extent, Map<Fingerprint, Trend> trends) {
    var blocks = new ArrayList<Block>();
    breakdown.ifPresent(found -> blocks.add(new Block(Style.TEXT, found.line())));
    otherKinds(extent).ifPresent(blocks::add);
    blocks.addAll(extent.texts(Annotations.of(sharedAnnotations).texts().values()));
    if (entries.size() == 1) {
      blocks.addAll(state(entries.getFirst(), List.of(), trends));
    } else {
      Set<Entry> listed = Set.copyOf(candidates.subList(0, extent.alerts()));
      sections.keySet().forEach(change -> blocks.addAll(section(change, listed, extent, trends)));
    }
    extent.labels(entries.size() == 1 ? "" : "All: ", sharedLabels).ifPresent(blocks::add);
    return blocks;
  }

  /// Names the firing alerts that the headline only counts, if they would not all be on a phone's
  /// first screen.
  private Optional<Block> otherKinds(Extent extent) {
    List<Entry> others =
        entries.stream()
            .filter(each -> !each.isResolved() && !each.name().equals(entries.getFirst().name()))
            .toList();
    if (others.stream().map(Entry::name).distinct().count() < FIRST_SCREEN) {
      return Optional.empty();
    }
    return Optional.of(extent.text("Also firing: " + names(others), List.of()));
  }

  private List<Block> section(
      Change change, Set<Entry> listed, Extent extent, Map<Fingerprint, Trend> trends) {
    List<Entry> all = sections.getOrDefault(change, List.of());
    String title =
        switch (change) {
          case NEW -> "New";
          case STILL_FIRING -> "Still firing";
          case RESOLVED -> "Resolved";
        };
    var blocks = new ArrayList<Block>();
    blocks.add(new Block(Style.SECTION, title + " (" + all.size() + ")"));
    for (List<Entry> kind : kinds.values()) {
      List<Entry> shown = kind.stream().filter(listed::contains).toList();
      if (shown.isEmpty() || shown.getFirst().change() != change) {
        continue;
      }
      if (kind.size() >= SimilarAlerts.MIN_ALERTS && shown.size() > 1) {
        blocks.addAll(similar(kind, shown, extent, trends));
      } else {
        shown.forEach(entry -> blocks.addAll(single(entry, extent, trends)));
      }
    }
    List<Entry> omitted = all.stream().filter(each -> !listed.contains(each)).toList();
    if (!omitted.isEmpty()) {
      String which = sharedLabels.has(Labels.ALERT_NAME) ? "" : ": " + names(omitted);
      blocks.add(new Block(Style.SMALL, "… and " + omitted.size() + " more" + which));
    }
    return blocks;
  }

  private static String names(List<Entry> alerts) {
    List<String> names = alerts.stream().map(Entry::title).distinct().toList();
    return names.stream()
            .limit(MAX_NAMES)
            .map(name -> Lines.one(name, Headline.MAX_NAME))
            .collect(Collectors.joining(", "))
        + (names.size() > MAX_NAMES ? ", …" : "");
  }

  private List<Block> single(Entry entry, Extent extent, Map<Fingerprint, Trend> trends) {
    Labels own = entry.labelsBeyond(sharedLabels);
    Annotations annotations = ownAnnotations(entry);
    var blocks = new ArrayList<Block>();
    blocks.add(title(entry, own, ""));
    blocks.addAll(extent.texts(annotations.texts().values()));
    extent.labels("", beyondTitle(own)).ifPresent(blocks::add);
    List<Link> links =
        Stream.concat(annotations.links().stream(), details(entry).stream()).toList();
    blocks.addAll(state(entry, extent.links(links), trends));
    return blocks;
  }

  private List<Block> similar(
      List<Entry> kind, List<Entry> shown, Extent extent, Map<Fingerprint, Trend> trends) {
    Labels ofKind = Entry.sharedLabels(kind);
    Labels own = ofKind.filter(name -> !sharedLabels.has(name));
    var similar = new SimilarAlerts(shown, this::ownAnnotations);
    var blocks = new ArrayList<Block>();
    if (!own.isEmpty()) {
      blocks.add(title(kind.getFirst(), own, " ×" + kind.size()));
    }
    blocks.addAll(extent.texts(similar.sharedTexts()));
    blocks.addAll(similar.lines(ofKind, now, extent));
    extent.labels("", beyondTitle(own)).ifPresent(blocks::add);
    Entry oldest = Collections.min(shown, Comparator.comparing(each -> each.alert().startsAt()));
    blocks.addAll(state(oldest, extent.links(similar.sharedLinks()), Map.of()));
    Entry first = shown.getFirst();
    trend(first, Lines.place(first.labelsBeyond(ofKind)) + ":", trends).ifPresent(blocks::add);
    return blocks;
  }

  private Annotations ownAnnotations(Entry entry) {
    return Annotations.of(annotations(entry).filter(name -> !sharedAnnotations.has(name)));
  }

  private static Labels annotations(Entry entry) {
    return AlarmText.withoutRepetitions(entry.alert().annotations());
  }

  /// The severity, the name and the place, as far as they set an alert apart.
  private static Block title(Entry entry, Labels own, String suffix) {
    var words = new StringJoiner(" ");
    if (own.has("severity") && !entry.isResolved()) {
      words.add(Headline.severity(entry));
    }
    String place = Lines.place(own);
    if (own.has(Labels.ALERT_NAME) || place.isEmpty()) {
      words.add(Lines.value(entry.name()) + (place.isEmpty() ? "" : " on " + place));
    } else {
      words.add(place);
    }
    return new Block(Style.TITLE, entry.tone().mark(words + suffix));
  }

  private static Labels beyondTitle(Labels own) {
    return own.without(Set.of(Labels.ALERT_NAME, "severity"))
        .without(Places.label(own).stream().toList());
  }

  private List<Block> state(Entry entry, List<Link> links, Map<Fingerprint, Trend> trends) {
    String duration = entry.duration(now);
    String text =
        switch (entry.change()) {
          case NEW -> "Firing for " + duration + ", since";
          case STILL_FIRING ->
              (entry.isAcknowledged() ? "Acknowledged. " : "")
                  + "Still firing for "
                  + duration
                  + ", since";
          case RESOLVED -> "Lasted " + duration + ", from";
        };
    var state =
        new Block(
            Style.SMALL, text, Optional.of(entry.alert().startsAt()), Optional.empty(), links);
    return Stream.concat(trend(entry, "", trends).stream(), Stream.of(state)).toList();
  }

  private static Optional<Block> trend(Entry entry, String text, Map<Fingerprint, Trend> trends) {
    return Optional.ofNullable(trends.get(entry.alert().fingerprint()))
        .map(
            trend -> new Block(Style.SMALL, text, Optional.empty(), Optional.of(trend), List.of()));
  }
}
