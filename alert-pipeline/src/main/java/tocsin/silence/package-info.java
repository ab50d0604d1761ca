/// Storage, validation and matching of silences.
///
/// A recurring silence has an ordinary silence for each occurrence. Every member creates
/// occurrences under the same IDs, so a failure or partition neither drops nor duplicates one.
@NullMarked
package tocsin.silence;

import org.jspecify.annotations.NullMarked;
