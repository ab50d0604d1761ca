package tocsin.storage.replication;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.concurrent.locks.ReentrantLock;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.wal.WalRecords;
import tocsin.storage.wal.WalVisitor;

/// Makes the last correction of a sample of alerts win. A group that moves is corrected by two
/// owners, and their streams reach a member in any order. Thread-safe.
///
/// A version is the time of writing in microseconds, raised above all that its author has seen.
final class CorrectionOrder {
  /// The version of other changes, and of corrections from release 0.3.0. They always apply.
  static final long UNVERSIONED = 0;

  /// About 7 MiB, and more than a peer keeps in its [RecentCorrections].
  private static final int MAX_SAMPLES = 100_000;

  private static final Duration RETENTION = Duration.ofMinutes(10);

  private final ReentrantLock lock = new ReentrantLock();
  private final InstantSource clock;
  private LinkedHashMap<Key, Long> versions = new LinkedHashMap<>();
  private long latest = UNVERSIONED;
  private Instant lastUsed = Instant.MIN;

  private record Key(int seriesId, long timestamp) {}

  /// A write to the head.
  interface Write {
    void run() throws IOException;
  }

  CorrectionOrder(InstantSource clock) {
    this.clock = clock;
  }

  /// Gives its version to a correction that this member has just stored.
  Change.Samples written(Change.Samples correction) {
    lock.lock();
    try {
      long version =
          Math.max(latest + 1, ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant()));
      WalRecords.read(
          new ByteIn(correction.record()),
          new WalVisitor() {
            @Override
            public WalVisitor replacements() {
              return this;
            }

            @Override
            public void sample(long ref, long timestamp, long bits) {
              admit((int) ref, timestamp, version);
            }
          });
      return correction.withVersion(version);
    } catch (CorruptDataException e) {
      throw new IllegalStateException("the head published a damaged record", e);
    } finally {
      lock.unlock();
    }
  }

  /// Notes a correction of a sample, and returns whether it is the last so far.
  boolean admit(int seriesId, long timestamp, long version) {
    if (version == UNVERSIONED) {
      return true;
    }
    lock.lock();
    try {
      latest = Math.max(latest, version);
      lastUsed = clock.instant();
      long last = versions.merge(new Key(seriesId, timestamp), version, Math::max);
      if (versions.size() > MAX_SAMPLES) {
        versions.pollFirstEntry();
      }
      return last == version;
    } finally {
      lock.unlock();
    }
  }

  /// Lets no other correction come between those that a write admits and their storage.
  void exclusively(Write write) throws IOException {
    lock.lock();
    try {
      write.run();
    } finally {
      lock.unlock();
    }
  }

  /// Frees the versions when corrections have ceased.
  void forgetOld() {
    lock.lock();
    try {
      if (lastUsed.isBefore(clock.instant().minus(RETENTION))) {
        versions = new LinkedHashMap<>();
      }
    } finally {
      lock.unlock();
    }
  }
}
