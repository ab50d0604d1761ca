/// Environment variables in configuration and rule files. This package is not API.
@NullMarked
package tocsin.config.variables;

import org.jspecify.annotations.NullMarked;
