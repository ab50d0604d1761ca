package tocsin.server.ui.silences;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.labels.Matcher;
import tocsin.server.member.services.SilenceView;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.OpenedVersion;
import tocsin.server.ui.page.TypedDuration;

/// The fields of the silence form, as typed.
///
/// @param also the matchers of further silences with the same times and comment
/// @param starts empty for now
/// @param ends takes precedence over `duration`
record SilenceForm(
    String filter,
    List<String> also,
    String starts,
    String ends,
    String duration,
    String createdBy,
    String comment) {
  private static final String DEFAULT_DURATION = "2h";
  private static final int MAX_YEAR = 9999;

  static SilenceForm of(Fields fields) {
    String duration = fields.get("duration");
    return new SilenceForm(
        fields.get("filter"),
        fields.all("also"),
        fields.get("starts"),
        fields.get("ends"),
        duration.isEmpty() && fields.get("ends").isEmpty() ? DEFAULT_DURATION : duration,
        fields.get("createdBy"),
        fields.get("comment"));
  }

  SilenceForm withAuthor(String author) {
    return new SilenceForm(filter, also, starts, ends, duration, author, comment);
  }

  static SilenceForm creating(List<List<Matcher>> silences) {
    List<String> texts = silences.stream().map(AlertQuery::text).toList();
    return new SilenceForm(
        texts.getFirst(), texts.subList(1, texts.size()), "", "", DEFAULT_DURATION, "", "");
  }

  /// An expired silence is recreated with new times.
  static SilenceForm editing(SilenceView silence) {
    boolean expired = silence.isExpired();
    return new SilenceForm(
        AlertQuery.text(silence.matchers()),
        List.of(),
        expired ? "" : silence.startsAt().toString(),
        expired ? "" : silence.endsAt().toString(),
        expired ? DEFAULT_DURATION : "",
        silence.createdBy(),
        silence.comment());
  }

  static OpenedVersion version(SilenceView silence) {
    SilenceForm form = editing(silence);
    return silence.isExpired()
        ? OpenedVersion.of("State", "expired")
        : OpenedVersion.of(
            "State",
            "in force",
            "Matchers",
            form.filter,
            "Start",
            form.starts,
            "End",
            form.ends,
            "Comment",
            form.comment);
  }

  /// This draft, with the present values of the fields that the user left alone.
  SilenceForm merged(OpenedVersion opened, OpenedVersion present) {
    return new SilenceForm(
        opened.merged("Matchers", filter, present),
        also,
        opened.merged("Start", starts, present),
        opened.merged("End", ends, present),
        duration,
        createdBy,
        opened.merged("Comment", comment, present));
  }

  /// The matchers of each silence.
  List<String> filters() {
    return Stream.concat(Stream.of(filter), also.stream()).filter(text -> !text.isEmpty()).toList();
  }

  SilenceForm withFilters(List<String> filters) {
    return new SilenceForm(
        filters.getFirst(),
        filters.subList(1, filters.size()),
        starts,
        ends,
        duration,
        createdBy,
        comment);
  }

  Optional<Instant> start() {
    return time(starts);
  }

  Optional<Instant> explicitEnd() {
    return time(ends);
  }

  /// For a silence that has already started, a duration counts from now.
  Instant end(Instant now) {
    return explicitEnd().orElseGet(() -> start().filter(now::isBefore).orElse(now).plus(length()));
  }

  /// Zero if the end is given instead.
  Duration length() {
    return duration.isEmpty() ? Duration.ZERO : TypedDuration.parse(duration);
  }

  private static Optional<Instant> time(String text) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      OffsetDateTime time = OffsetDateTime.parse(text);
      if (time.getYear() < 0 || time.getYear() > MAX_YEAR) {
        throw new DateTimeException("the year must have four digits");
      }
      return Optional.of(time.toInstant());
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "Invalid time \"" + text + "\". Use the form 2026-01-31T22:00:00Z.", e);
    }
  }
}
