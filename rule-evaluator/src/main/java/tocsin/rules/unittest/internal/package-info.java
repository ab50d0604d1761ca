/// What the server's configuration adds to rule tests. This package is not API.
@NullMarked
package tocsin.rules.unittest.internal;

import org.jspecify.annotations.NullMarked;
