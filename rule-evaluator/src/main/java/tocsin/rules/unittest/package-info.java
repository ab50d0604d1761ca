/// Unit tests of rules: promtool's files, and what Tocsin adds to them.
@NullMarked
package tocsin.rules.unittest;

import org.jspecify.annotations.NullMarked;
