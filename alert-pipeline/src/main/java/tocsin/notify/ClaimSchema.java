package tocsin.notify;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;
import tocsin.replica.Versioned;

/// The replicated map `claims`. The lease with the highest version, epoch, holder and stamp wins.
public final class ClaimSchema {
  /// Version 1 had no alerts in doubt.
  private static final int VERSION = 2;

  private static final Duration GRACE = Duration.ofHours(1);

  private static final Comparator<Versioned<Claim>> ORDER =
      Comparator.<Versioned<Claim>>comparingLong(entry -> entry.value().version())
          .thenComparingLong(entry -> entry.value().epoch())
          .thenComparing(entry -> entry.value().holder())
          .thenComparing(Versioned::stamp)
          .thenComparing(entry -> entry.value().until());

  private static final Codec<Claim> VALUES =
      Codec.of(
          VERSION,
          (out, claim) -> {
            out.number(claim.version()).number(claim.epoch()).text(claim.holder());
            out.instant(claim.until()).fingerprints(claim.inDoubt());
          },
          in ->
              new Claim(
                  in.number(),
                  in.number(),
                  in.text(),
                  in.instant(),
                  in.version() == 1 ? Set.of() : in.fingerprints()));

  public static final MapSchema<LogKey, Claim> MAP =
      MapSchema.of("claims", Sync.AWAITED, LogSchema.KEYS, VALUES)
          .expiring((_, claim) -> claim.until().plus(GRACE))
          .merging((a, b) ->
              ORDER.compare(a, b) == 0
                  ? Versioned.newest(a, b, VALUES)
                  : Collections.max(List.of(a, b), ORDER))
          .with(Trait.CONTENDED, Trait.PERISHABLE);

  private ClaimSchema() {}
}
