package tocsin.server.migration;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Matcher;
import tocsin.silence.Silence;
import tocsin.silence.Silences;

/// Handles Tocsin's unexpired silences that an imported file lacks. `amtool silence import` gives a
/// silence a new ID, so one whose newest copy has since been expired is expired too. The others may
/// have been created during the switch, and are only reported.
final class LeftoverSilences {
  private static final Logger LOG = LoggerFactory.getLogger(LeftoverSilences.class);
  private static final int MAX_LOGGED = 20;

  private LeftoverSilences() {}

  /// What a copy has in common with its original.
  private record Content(Set<String> matchers, String createdBy, String comment) {
    static Content of(Silence silence) {
      return new Content(
          silence.matchers().stream().map(Matcher::toString).collect(Collectors.toSet()),
          silence.createdBy(),
          silence.comment());
    }
  }

  /// Call this on the loop of `store`, before it adopts `imported`.
  static CompletionStage<Void> reconcile(Silences store, List<Silence> imported, Instant now) {
    Set<String> ids = imported.stream().map(Silence::id).collect(Collectors.toSet());
    var copies = new HashMap<Content, Silence>();
    for (Silence silence : imported) {
      if (store.get(silence.id()).isEmpty()) {
        copies.merge(
            Content.of(silence),
            silence,
            BinaryOperator.maxBy(Comparator.comparing(Silence::endsAt)));
      }
    }
    var expired = new ArrayList<String>();
    var kept = new ArrayList<String>();
    for (Silence own : store.all()) {
      if (!ids.contains(own.id()) && own.state(now) != Silence.State.EXPIRED) {
        Silence copy = copies.get(Content.of(own));
        boolean wasExpired =
            copy != null && copy.expired() && copy.updatedAt().isAfter(own.updatedAt());
        (wasExpired ? expired : kept).add(own.id());
      }
    }
    warn(expired, "Expiring silences whose copies were expired in Alertmanager");
    warn(
        kept,
        "Some silences are not in Alertmanager's file and stay in force; expire those that"
            + " are left over from before a rollback");
    return CompletableFuture.allOf(
        expired.stream()
            .map(id -> store.expire(id).toCompletableFuture())
            .toArray(CompletableFuture[]::new));
  }

  private static void warn(List<String> ids, String message) {
    if (!ids.isEmpty()) {
      LOG.atWarn()
          .addKeyValue("count", ids.size())
          .addKeyValue("ids", ids.stream().limit(MAX_LOGGED).toList())
          .log(message);
    }
  }
}
