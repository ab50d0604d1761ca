/// Output formats: tables, JSON and times.
@NullMarked
package tocsin.server.cli.output;

import org.jspecify.annotations.NullMarked;
