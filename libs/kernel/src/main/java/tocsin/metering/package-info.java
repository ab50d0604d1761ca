/// Lets parsers charge what they allocate to the request that they serve. This package is not API.
@NullMarked
package tocsin.metering;

import org.jspecify.annotations.NullMarked;
