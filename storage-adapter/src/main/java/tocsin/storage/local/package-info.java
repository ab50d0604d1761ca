/// The embedded store, which combines the head, the WAL and the blocks.
///
/// Blocks are checked for damage at these times:
///
/// | When | What is verified |
/// |---|---|
/// | At the start, and for one block each minute | The index's tables, the time range, the tombstones, and the first and last series |
/// | By a query or rule | What it reads. The read that finds the damage fails, and later ones skip it |
/// | For a compaction, a backup or a copy between members | The whole block |
///
/// A damaged block gets an empty file `damaged`, which makes each start verify all of it. The
/// member's copy counts as complete only since the end of that block. Nothing in its range is
/// compacted, no peer can copy it, and size retention does not count it.
///
/// | Damaged part | What is read meanwhile |
/// |---|---|
/// | A chunk, or a series in the index | Everything else |
/// | `meta.json`, or either the symbols or the postings of the index | Everything |
/// | `tombstones` | Everything; after a restart, deleted samples too |
/// | The whole index | Nothing |
///
/// The block is set aside when the member has one peer's blocks for the range, and they have at
/// least 99% as many samples. After a deletion, they only have to span the range. Its readable
/// samples are kept, unless its tombstones are lost. Two damaged copies do not repair each other.
@NullMarked
package tocsin.storage.local;

import org.jspecify.annotations.NullMarked;
