/// What is wrong with an installation, as data.
///
/// This package is not API.
@NullMarked
package tocsin.problem.internal;

import org.jspecify.annotations.NullMarked;
