/// Environment variables in configuration and rule files.
@NullMarked
package tocsin.config.variables.internal;

import org.jspecify.annotations.NullMarked;
