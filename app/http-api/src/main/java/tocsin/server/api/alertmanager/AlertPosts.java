package tocsin.server.api.alertmanager;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.alert.AlertPool.Description;
import tocsin.labels.Labels;
import tocsin.labels.Quoting;
import tocsin.server.member.services.AlertService;

/// Decodes the body of `POST /api/v2/alerts`. Missing times get their defaults, and an invalid
/// alert does not prevent the others from being accepted.
final class AlertPosts {
  private static final String[] NO_PAIRS = {};
  private static final Pattern SCHEME = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]*:");

  private final Instant now;
  private final AlertService.Admission admission;
  private final Predicate<String> names;
  private final AlertBounds bounds;
  private final AlertPool pool;
  private final List<Alert> alerts = new ArrayList<>();
  private final Rejections rejections;
  private int truncated;

  private AlertPosts(
      Instant now,
      AlertService.Admission admission,
      Predicate<String> names,
      AlertBounds bounds,
      AlertPool pool,
      Rejections.Listener listener) {
    this.rejections = new Rejections(listener);
    this.now = now;
    this.admission = admission;
    this.names = names;
    this.bounds = bounds;
    this.pool = pool;
  }

  /// The valid alerts of a body, and the reasons for rejecting the others.
  ///
  /// @param truncated the number of valid alerts whose text was shortened
  record Posted(List<Alert> alerts, Rejections rejections, int truncated) {}

  /// Reads a body.
  ///
  /// @param clock read once the whole body has arrived
  /// @param names the valid names of labels and annotations
  /// @throws ApiException if the body is not a list of alerts
  static Posted read(
      InputStream body,
      InstantSource clock,
      AlertService.Admission admission,
      Predicate<String> names,
      AlertBounds bounds,
      AlertPool pool,
      Rejections.Listener listener)
      throws IOException {
    List<Post> read;
    try (var reader = new BodyReader("alerts", body)) {
      read = reader.all(new Decoder(reader)::posts);
    }
    var posts = new AlertPosts(clock.instant(), admission, names, bounds, pool, listener);
    for (int i = 0; i < read.size(); i++) {
      posts.accept(i, read.get(i));
    }
    return new Posted(posts.alerts, posts.rejections, posts.truncated);
  }

  /// Validates one posted alert, and adds it to `alerts` or to `rejections`. Text that is too long
  /// is shortened; labels that are too long reject the alert.
  private void accept(int index, Post post) {
    Labels posted = labels(post.labels);
    Labels labels;
    try {
      labels = posted.isEmpty() ? posted : admission.labels().apply(posted);
    } catch (IllegalArgumentException e) {
      rejections.invalid(
          posted, "alert %d %s: %s".formatted(index, Excerpts.labels(posted), e.getMessage()));
      return;
    }
    // As in Alertmanager, an alert that has only an end also starts then.
    Optional<OffsetDateTime> start = post.startsAt.isPresent() ? post.startsAt : post.endsAt;
    Instant startsAt = start.isPresent() ? start.get().toInstant() : now;
    Instant endsAt =
        post.endsAt.isPresent()
            ? post.endsAt.get().toInstant()
            : now.plus(admission.resolveTimeout().apply(labels));
    if (endsAt.isBefore(startsAt)) {
      rejections.invalid(labels, "start time must be before end time");
      return;
    }
    if (labels.isEmpty()) {
      rejections.invalid(labels, "at least one label pair required");
      return;
    }
    if (!acceptNames(labels, "label set", labels)
        || !acceptNames(labels, "annotations", post.annotations)) {
      return;
    }
    Description known = pool.last(labels.fingerprintBits());
    boolean endsByTimeout = post.endsAt.isEmpty();
    Description description =
        known != null && isRefresh(known, labels, post) ? known : describe(labels, post);
    if (bounds.excess(description).isPresent()) {
      Optional<AlertBounds.Excess> ofLabels =
          bounds.excess(new Description(labels, Labels.EMPTY, ""));
      if (ofLabels.isPresent()) {
        rejections.oversized(index, labels, ofLabels.get());
        return;
      }
      description = AlertText.fit(description, bounds);
      truncated++;
    }
    // Only accepted alerts enter the pool: nothing would remove a rejected one.
    Description pooled =
        pool.keep(description.labels(), description.annotations(), description.generatorUrl());
    alerts.add(
        new Alert(pooled, startsAt, endsAt, now, endsByTimeout)
            .withOffsets(offset(start), offset(post.endsAt)));
  }

  private static ZoneOffset offset(Optional<OffsetDateTime> time) {
    return time.isPresent() ? time.get().getOffset() : ZoneOffset.UTC;
  }

  /// Returns whether all names of `labels` are valid. If one is not, it records the rejection of
  /// the alert.
  private boolean acceptNames(Labels alert, String kind, Labels labels) {
    for (int i = 0; i < labels.size(); i++) {
      if (!names.test(labels.name(i))) {
        rejections.invalid(
            alert, "invalid " + kind + ": invalid name " + Quoting.quote(labels.name(i)));
        return false;
      }
    }
    return true;
  }

  private static boolean isRefresh(Description known, Labels labels, Post post) {
    return known.labels().equals(labels)
        && known.generatorUrl().equals(post.generatorUrl)
        && known.annotations().equals(post.annotations);
  }

  /// Describes a new or changed alert, sharing strings with other alerts.
  private Description describe(Labels labels, Post post) {
    return new Description(
        interned(labels), interned(post.annotations), interned(post.generatorUrl));
  }

  private String interned(String text) {
    return pool.texts().of(BodyReader.wellFormed(text));
  }

  /// Returns the labels with shared copies of their values. Jackson has already interned the names.
  private Labels interned(Labels labels) {
    var pairs = new String[2 * labels.size()];
    for (int i = 0; i < labels.size(); i++) {
      pairs[2 * i] = labels.name(i);
      pairs[2 * i + 1] = interned(labels.value(i));
    }
    return Labels.ofSorted(pairs);
  }

  /// Makes labels of alternating names and values. Prometheus sends them sorted and without empty
  /// values, and then they are used without a copy.
  private static Labels labels(String[] pairs) {
    for (int i = 0; i < pairs.length; i += 2) {
      if (pairs[i + 1].isEmpty()
          || (i > 0 && Labels.BYTE_ORDER.compare(pairs[i - 2], pairs[i]) >= 0)) {
        return Labels.of(pairs);
      }
    }
    return Labels.ofSorted(pairs);
  }

  /// One alert as posted.
  private static final class Post {
    private String[] labels = NO_PAIRS;
    private boolean hasLabels;
    private Labels annotations = Labels.EMPTY;
    private Optional<OffsetDateTime> startsAt = Optional.empty();
    private Optional<OffsetDateTime> endsAt = Optional.empty();
    private String generatorUrl = "";
  }

  /// Checks the structure of a body. Consecutive alerts usually come from one rule, so a time or
  /// URL that repeats is parsed only once.
  private static final class Decoder {
    private final BodyReader reader;
    private final TimeField startsAt = new TimeField();
    private final TimeField endsAt = new TimeField();
    private String lastUrl = "";

    Decoder(BodyReader reader) {
      this.reader = reader;
    }

    List<Post> posts() throws IOException {
      var posts = new ArrayList<Post>();
      reader.list("models.PostableAlerts", () -> posts.add(post(posts.size())));
      return posts;
    }

    private Post post(int index) throws IOException {
      if (reader.isNull()) {
        throw reader.required(Integer.toString(index));
      }
      var post = new Post();
      reader.object(key -> field(post, key));
      if (!post.hasLabels) {
        throw reader.required(index + ".labels");
      }
      if (post.generatorUrl.equals(lastUrl)) {
        post.generatorUrl = lastUrl;
      } else if (isUri(post.generatorUrl)) {
        lastUrl = post.generatorUrl;
      } else {
        throw ApiException.framework(
            422,
            601,
            index
                + ".generatorURL in body must be of type uri: "
                + Quoting.quote(BodyReader.wellFormed(post.generatorUrl)));
      }
      return post;
    }

    /// Reads the value of one key, which is in lower case. Returns false if the key is unknown.
    private boolean field(Post post, String key) throws IOException {
      switch (key) {
        case "labels" -> {
          post.hasLabels = !reader.isNull();
          post.labels = reader.pairs();
        }
        case "annotations" -> post.annotations = Labels.annotations(reader.pairs());
        case "startsat" -> post.startsAt = startsAt.read(reader);
        case "endsat" -> post.endsAt = endsAt.read(reader);
        case "generatorurl" -> post.generatorUrl = reader.rawText().orElse("");
        default -> {
          return false;
        }
      }
      return true;
    }
  }

  /// Reads a time, and remembers the last one.
  private static final class TimeField {
    private Optional<String> text = Optional.empty();
    private Optional<OffsetDateTime> time = Optional.empty();

    Optional<OffsetDateTime> read(BodyReader reader) throws IOException {
      Optional<String> next = reader.rawText();
      if (!next.equals(text)) {
        time = next.flatMap(reader::parseTime);
        text = next;
      }
      return time;
    }
  }

  /// Accepts at least what Go's `url.ParseRequestURI` does: an absolute path, or a scheme followed
  /// by anything but control characters.
  private static boolean isUri(String text) {
    if (text.isEmpty() || text.startsWith("/") || text.equals("*")) {
      return true;
    }
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) == 0x7f) {
        return false;
      }
    }
    return SCHEME.matcher(text).lookingAt();
  }
}
