/// The replicated maps of the rule engine, and their indexes. This package is not API.
@NullMarked
package tocsin.rules.replicated;

import org.jspecify.annotations.NullMarked;
