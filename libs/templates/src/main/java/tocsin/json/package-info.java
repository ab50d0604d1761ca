/// Jackson, configured to write the same bytes as Go's JSON encoders.
@NullMarked
package tocsin.json;

import org.jspecify.annotations.NullMarked;
