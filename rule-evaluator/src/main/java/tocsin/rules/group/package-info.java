/// Compiled rules and groups, and what they read from each other. This package is not API.
@NullMarked
package tocsin.rules.group;

import org.jspecify.annotations.NullMarked;
