package tocsin.server.ui.silences;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tocsin.labels.Contradictions;
import tocsin.labels.Matcher;
import tocsin.server.api.alertmanager.SilenceAuthors;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.SilenceService;
import tocsin.server.member.services.SilenceView;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.alerts.AlertRow;
import tocsin.server.ui.alerts.ListedAlert;
import tocsin.server.ui.alerts.Snapshot;
import tocsin.server.ui.alerts.Snapshots;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Phrases;
import tocsin.silence.SilenceAnswer;
import tocsin.silence.SilenceRequest;

/// Validates, previews and stores the silences of a form.
record SilenceEditor(
    SilenceService service, Snapshots snapshots, Function<String, List<Matcher>> parser) {
  private static final int PREVIEW_ROWS = 20;

  /// The error of each field and of the whole form; empty where there is none.
  record Errors(String filter, String starts, String ends, String duration, String general) {
    static final Errors NONE = of("");

    static Errors of(String general) {
      return new Errors("", "", "", "", general);
    }
  }

  /// The current alerts that silences match.
  record Preview(
      int count,
      String total,
      boolean any,
      List<AlertRow> rows,
      String more,
      List<String> warnings) {}

  sealed interface Outcome {
    record Saved(List<String> ids) implements Outcome {}

    /// The form holds the silences that were not saved.
    record Rejected(SilenceForm form, Errors errors) implements Outcome {}
  }

  Errors validate(SilenceForm form) {
    return new Errors(
        errorOf(() -> matchers(form)),
        errorOf(form::start),
        errorOf(form::explicitEnd),
        errorOf(form::length),
        "");
  }

  private static String errorOf(Runnable parsing) {
    try {
      parsing.run();
      return "";
    } catch (IllegalArgumentException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private List<List<Matcher>> matchers(SilenceForm form) {
    if (form.filters().size() > SilencePlan.MAX_SILENCES) {
      throw new IllegalArgumentException(
          "A form can create at most " + SilencePlan.MAX_SILENCES + " silences.");
    }
    List<List<Matcher>> silences = form.filters().stream().map(parser).toList();
    if (silences.isEmpty() || silences.stream().anyMatch(List::isEmpty)) {
      throw new IllegalArgumentException(
          "Enter at least one matcher, such as alertname=\"DiskFull\".");
    }
    return silences;
  }

  /// Saves the form. Its first silence replaces or recreates `edited`.
  Outcome save(SilenceForm form, Optional<SilenceView> edited, Caller caller)
      throws InterruptedException {
    Errors errors = validate(form);
    if (errors.equals(Errors.NONE)) {
      errors = Errors.of(generalError(form));
    }
    if (!errors.equals(Errors.NONE)) {
      return new Outcome.Rejected(form, errors);
    }
    List<String> filters = form.filters();
    var ids = new ArrayList<String>();
    for (String filter : filters) {
      SilenceAnswer answer =
          put(caller, request(form, filter, ids.isEmpty() ? edited : Optional.empty()));
      if (!(answer instanceof SilenceAnswer.Stored(String id))) {
        String saved =
            ids.isEmpty()
                ? ""
                : "Saved "
                    + Phrases.count(ids.size(), "silence")
                    + ". Those below were not saved: ";
        return new Outcome.Rejected(
            form.withFilters(filters.subList(ids.size(), filters.size())),
            Errors.of(saved + reason(answer)));
      }
      ids.add(id);
    }
    return new Outcome.Saved(ids);
  }

  private String generalError(SilenceForm form) {
    Instant now = service.now();
    if (form.createdBy().isEmpty() || form.comment().isEmpty()) {
      return "Enter your name and a comment.";
    }
    if (form.end(now).isBefore(now)) {
      return "The end is in the past.";
    }
    return form.end(now).isAfter(form.start().orElse(now))
        ? ""
        : "The end must be after the start.";
  }

  static String reason(SilenceAnswer failure) {
    return failure instanceof SilenceAnswer.Invalid(String reason)
        ? reason
        : "This silence no longer exists.";
  }

  private SilenceRequest request(SilenceForm form, String filter, Optional<SilenceView> edited) {
    return new SilenceRequest(
        edited.filter(each -> !each.isExpired()).map(SilenceView::id),
        edited
            .map(SilenceView::matchers)
            .filter(stored -> Fields.normalize(AlertQuery.text(stored)).equals(filter))
            .orElseGet(() -> parser.apply(filter)),
        form.start(),
        form.end(service.now()),
        unlessChanged(edited.map(SilenceView::createdBy), form.createdBy()),
        unlessChanged(edited.map(SilenceView::comment), form.comment()),
        edited.map(SilenceView::annotations).orElse(Map.of()));
  }

  /// Forms normalize whitespace, which must not alter a field that the user left alone.
  private static String unlessChanged(Optional<String> stored, String typed) {
    return stored.filter(text -> Fields.normalize(text).equals(typed)).orElse(typed);
  }

  SilenceAnswer extend(SilenceView silence, Duration by, Caller caller)
      throws InterruptedException {
    if (silence.isExpired()) {
      return new SilenceAnswer.Invalid("This silence has expired. Recreate it instead.");
    }
    return put(
        caller,
        new SilenceRequest(
            Optional.of(silence.id()),
            silence.matchers(),
            Optional.of(silence.startsAt()),
            silence.endsAt().plus(by),
            silence.createdBy(),
            silence.comment(),
            silence.annotations()));
  }

  private SilenceAnswer put(Caller caller, SilenceRequest silence) throws InterruptedException {
    SilenceAnswer answer =
        service.put(RequestScope.current(), SilenceAuthors.savedBy(silence, caller), caller.name());
    snapshots.invalidate();
    return answer;
  }

  boolean expire(String id, Caller caller) throws InterruptedException {
    boolean known = service.expire(RequestScope.current(), id, caller.name());
    snapshots.invalidate();
    return known;
  }

  /// Empty while the matchers are invalid.
  Optional<Preview> preview(SilenceForm form) throws InterruptedException {
    try {
      return Optional.of(preview(matchers(form)));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  Preview preview(List<List<Matcher>> silences) throws InterruptedException {
    Snapshot snapshot = snapshots.latest();
    List<ListedAlert> matched =
        snapshot.alerts().stream()
            .filter(alert ->
                silences.stream().anyMatch(matchers -> Matcher.all(matchers, alert.labels())))
            .toList();
    return new Preview(
        matched.size(),
        Phrases.count(snapshot.alerts().size(), "alert"),
        !matched.isEmpty(),
        matched.stream()
            .limit(PREVIEW_ROWS)
            .map(alert -> AlertRow.of(alert, snapshot, AlertQuery.ALL, Set.of()))
            .toList(),
        matched.size() > PREVIEW_ROWS ? String.valueOf(matched.size() - PREVIEW_ROWS) : "",
        silences.stream().flatMap(matchers -> Contradictions.warning(matchers).stream()).toList());
  }
}
