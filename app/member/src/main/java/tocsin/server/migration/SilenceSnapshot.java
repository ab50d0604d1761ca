package tocsin.server.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static tocsin.duration.Instants.earlier;
import static tocsin.server.migration.SnapshotWriter.message;
import static tocsin.server.migration.SnapshotWriter.time;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.silence.Silence;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoOut;

/// Decodes and encodes Alertmanager's `silences` file.
final class SilenceSnapshot {
  private static final Logger LOG = LoggerFactory.getLogger(SilenceSnapshot.class);
  private static final List<MatchType> TYPES =
      List.of(MatchType.EQUAL, MatchType.MATCHES, MatchType.NOT_EQUAL, MatchType.NOT_MATCHES);

  private SilenceSnapshot() {}

  /// A silence with several alternative matcher sets becomes one silence for each. The first keeps
  /// the ID, and all members derive the same IDs for the others.
  static List<Silence> decode(SnapshotMessage record) throws CorruptDataException {
    SnapshotMessage stored = record.required(1, "silence");
    String id = stored.text(1);
    if (id.isEmpty()) {
      throw new CorruptDataException("id is missing");
    }
    var silences = new ArrayList<Silence>();
    for (List<SnapshotMessage> set : matcherSets(stored)) {
      String setId =
          silences.isEmpty()
              ? id
              : UUID.nameUUIDFromBytes((id + "/" + silences.size()).getBytes(UTF_8)).toString();
      try {
        silences.add(silence(setId, matchers(set), stored));
      } catch (IllegalArgumentException e) {
        // Alertmanager also starts with such a silence, and never applies it.
        LOG.atWarn()
            .addKeyValue("id", id)
            .addKeyValue("err", e.getMessage())
            .log("Skipped a silence with an invalid matcher");
      }
    }
    return silences;
  }

  /// Matchers go into the field that every version of Alertmanager reads.
  ///
  /// @param retention how long Alertmanager keeps the silence after its end
  static ProtoOut encode(Silence silence, Duration retention, Instant now) {
    // Alertmanager has no flag for an expiry, so one from a clock that is ahead must end now.
    Instant endsAt = silence.expired() ? earlier(silence.endsAt(), now) : silence.endsAt();
    ProtoOut stored = message().text(1, silence.id());
    for (Matcher matcher : silence.matchers()) {
      stored.message(
          2,
          message()
              .varint(1, TYPES.indexOf(matcher.type()))
              .text(2, matcher.name())
              .text(3, matcher.value()));
    }
    stored
        .message(3, time(earlier(silence.startsAt(), endsAt)))
        .message(4, time(endsAt))
        .message(5, time(earlier(silence.updatedAt(), now)))
        .text(8, silence.createdBy())
        .text(9, silence.comment());
    new TreeMap<>(silence.annotations())
        .forEach((name, value) -> stored.message(10, message().text(1, name).text(2, value)));
    return message().message(1, stored).message(2, time(endsAt.plus(retention)));
  }

  private static List<List<SnapshotMessage>> matcherSets(SnapshotMessage stored)
      throws CorruptDataException {
    var sets = new ArrayList<List<SnapshotMessage>>();
    for (SnapshotMessage set : stored.messages(11)) {
      sets.add(set.messages(1));
    }
    return sets.isEmpty() ? List.of(stored.messages(2)) : sets;
  }

  private static List<Matcher> matchers(List<SnapshotMessage> set) throws CorruptDataException {
    if (set.isEmpty()) {
      throw new CorruptDataException("matchers are missing");
    }
    var matchers = new ArrayList<Matcher>();
    for (SnapshotMessage matcher : set) {
      long type = matcher.number(1);
      if (type < 0 || type >= TYPES.size() || matcher.text(2).isEmpty()) {
        throw new CorruptDataException("a matcher has no name or an unknown type");
      }
      matchers.add(Matcher.of(TYPES.get((int) type), matcher.text(2), matcher.text(3)));
    }
    return matchers;
  }

  private static Silence silence(String id, List<Matcher> matchers, SnapshotMessage stored)
      throws CorruptDataException {
    var annotations = new HashMap<String, String>();
    stored.messages(10).forEach(pair -> annotations.put(pair.text(1), pair.text(2)));
    Instant endsAt = stored.time(4, "ends_at");
    Instant updatedAt = stored.time(5, "updated_at");
    return new Silence(
        id,
        matchers,
        stored.time(3, "starts_at"),
        endsAt,
        updatedAt,
        stored.text(8),
        stored.text(9),
        annotations,
        !endsAt.isAfter(updatedAt));
  }
}
