/// Checks the logic of rules for `check rules`, and with `--url` also their live data.
///
/// A recorded metric is judged by its rule, if that is in the checked files. A quotient counts as a
/// part of a whole if the divisor has the same series and more, or if the names say so, as in
/// `used` and `size`, or `errors` and `requests`. A counter is a metric whose name ends in
/// `_total`; with `--url`, its declared type decides.
@NullMarked
package tocsin.server.rulecheck;

import org.jspecify.annotations.NullMarked;
