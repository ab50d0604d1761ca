/// Replicated maps, kept in sync by acknowledged deltas and anti-entropy over links that may lose,
/// delay and reorder messages.
@NullMarked
package tocsin.mesh;

import org.jspecify.annotations.NullMarked;
