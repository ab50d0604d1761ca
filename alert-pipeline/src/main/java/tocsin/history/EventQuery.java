package tocsin.history;

import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Fingerprint;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;

/// Selects events. Each method returns a narrower query. All but [#where] use the index.
public final class EventQuery {
  /// Every event.
  public static final EventQuery ALL =
      new EventQuery(
          Long.MIN_VALUE,
          Long.MAX_VALUE,
          EnumSet.allOf(Event.Kind.class),
          Optional.empty(),
          new long[0],
          _ -> true);

  private final long fromMillis;
  private final long toMillis;
  private final Set<Event.Kind> kinds;
  private final Optional<Set<Fingerprint>> alerts;
  private final long[] keys;
  private final Predicate<Event> test;

  private EventQuery(
      long fromMillis,
      long toMillis,
      Set<Event.Kind> kinds,
      Optional<Set<Fingerprint>> alerts,
      long[] keys,
      Predicate<Event> test) {
    this.fromMillis = fromMillis;
    this.toMillis = toMillis;
    this.kinds = kinds;
    this.alerts = alerts;
    this.keys = keys;
    this.test = test;
  }

  /// Events at or after a time.
  public EventQuery since(Instant time) {
    return new EventQuery(
        Math.max(fromMillis, millis(time)),
        toMillis,
        kinds,
        alerts,
        keys,
        test.and(event -> !event.at().isBefore(time)));
  }

  /// Events before a time.
  public EventQuery before(Instant time) {
    return new EventQuery(
        fromMillis,
        Math.min(toMillis, millis(time)),
        kinds,
        alerts,
        keys,
        test.and(event -> event.at().isBefore(time)));
  }

  /// Saturates for [Instant#MIN] and [Instant#MAX].
  private static long millis(Instant time) {
    long bound = Long.MAX_VALUE / 2_000;
    return Math.clamp(time.getEpochSecond(), -bound, bound) * 1_000 + time.getNano() / 1_000_000;
  }

  /// Events of the kinds that pass.
  public EventQuery kinds(Predicate<Event.Kind> wanted) {
    Set<Event.Kind> left = EnumSet.noneOf(Event.Kind.class);
    kinds.stream().filter(wanted).forEach(left::add);
    return new EventQuery(fromMillis, toMillis, left, alerts, keys, test);
  }

  /// Events that list any of these alerts.
  public EventQuery alerts(Set<Fingerprint> wanted) {
    Set<Fingerprint> left = new HashSet<>(wanted);
    alerts.ifPresent(left::retainAll);
    return new EventQuery(fromMillis, toMillis, kinds, Optional.of(left), keys, test);
  }

  /// The starts and ends of matching alerts. These events have labels.
  public EventQuery labels(List<Matcher> matchers) {
    EventQuery query =
        kinds(Set.of(Event.Kind.RECEIVED, Event.Kind.RESOLVED, Event.Kind.EXPIRED)::contains);
    for (Matcher matcher : matchers) {
      if (matcher.type() == MatchType.EQUAL && !matcher.value().isEmpty()) {
        query = query.withKey(Records.labelKey(matcher.name(), matcher.value()));
      }
    }
    return query.where(event -> Matcher.all(matchers, event.labels()));
  }

  /// Events that have a label.
  public EventQuery label(String name, String value) {
    return withKey(Records.labelKey(name, value))
        .where(event -> event.labels().get(name).equals(value));
  }

  /// The events of a receiver or of one integration.
  public EventQuery receiver(String name) {
    return withKey(Records.receiverKey(name))
        .where(event -> event.receiver().equals(name) || event.receiver().startsWith(name + "/"));
  }

  /// Events that pass a test.
  public EventQuery where(Predicate<Event> wanted) {
    return new EventQuery(fromMillis, toMillis, kinds, alerts, keys, test.and(wanted));
  }

  private EventQuery withKey(long key) {
    long[] more = Arrays.copyOf(keys, keys.length + 1);
    more[keys.length] = key;
    return new EventQuery(fromMillis, toMillis, kinds, alerts, more, test);
  }

  Set<Event.Kind> kinds() {
    return kinds;
  }

  Optional<Set<Fingerprint>> alerts() {
    return alerts;
  }

  boolean overlaps(long oldest, long newest) {
    return newest >= fromMillis && oldest <= toMillis;
  }

  boolean hasAllKeys(LongPredicate present) {
    for (long key : keys) {
      if (!present.test(key)) {
        return false;
      }
    }
    return true;
  }

  /// Whether a selected event matches after its alerts or text were reduced.
  boolean stillMatches(Event event) {
    return (alerts.isEmpty() || event.alerts().stream().anyMatch(alerts.get()::contains))
        && test.test(event);
  }

  /// Decodes a record if it matches.
  @Nullable Event select(Records record) {
    record.parse();
    if (!kinds.contains(record.kind())
        || !overlaps(record.millis(), record.millis())
        || (alerts.isPresent()
            && !record.anyAlert(bits -> alerts.get().contains(new Fingerprint(bits))))
        || !hasAllKeys(key -> record.anyKey(each -> each == key))) {
      return null;
    }
    Event event = record.event();
    return test.test(event) ? event : null;
  }
}
