package tocsin.storage.internal;

import tocsin.labels.Labels;
import tocsin.storage.match.ValueTest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Finds the damage in one block, and reads around it. Thread-safe.
public interface BlockIntegrity {
    /// The empty file that marks the directory of a damaged block.
    String MARKER = "damaged";

    /// How much of a block is verified.
    enum Depth {
        /// What reads take on trust: the tables of the index, the time range, the tombstones, and
        /// that no file is missing or short.
        STRUCTURE,
        /// Every series and chunk too.
        CONTENTS
    }

    /// Verifies the files that are in the block's directory now, and returns the first fault.
    ///
    /// @throws IOException for a failure that says nothing about the block
    Optional<IOException> verify(Depth depth) throws IOException;

    /// Sets the listener that a read calls before it fails on damage.
    void watch(Consumer<IOException> listener);

    /// Makes reads skip what is damaged from now on.
    void skipDamage();

    /// The matching series that have lost samples in a range. Empty labels stand for series whose
    /// labels are lost too.
    Set<Labels> damagedSeries(List<ValueTest> tests, long fromExclusive, long toInclusive);

    /// Writes the readable samples to a new block in `parent`. Empty if there are none, or if some
    /// may have been deleted.
    Optional<Path> salvage(Path parent, String ulid) throws IOException;
}
