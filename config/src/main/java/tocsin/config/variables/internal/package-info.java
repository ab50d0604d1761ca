/// Environment variables in configuration and rule files. This package is not API.
@NullMarked
package tocsin.config.variables.internal;

import org.jspecify.annotations.NullMarked;
