/// What is wrong with an installation, as data.
///
/// This package is not API.
@NullMarked
package tocsin.problem;

import org.jspecify.annotations.NullMarked;
