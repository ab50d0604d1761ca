/// Runs the queries of a group for a current or past time, and writes their results. This package
/// is not API.
@NullMarked
package tocsin.rules.internal.evaluation;

import org.jspecify.annotations.NullMarked;
