/// Rules run over history in virtual time.
///
/// A replay warns of gaps in the samples that a rule reads. Gaps are found in periods of 1% of the
/// range, and of at least 10 minutes.
@NullMarked
package tocsin.rules.replay;

import org.jspecify.annotations.NullMarked;
