/// Finds the pipeline's problems, and gets the alerts about all problems to a person.
///
/// This package is not API.
@NullMarked
package tocsin.problem.detect;

import org.jspecify.annotations.NullMarked;
