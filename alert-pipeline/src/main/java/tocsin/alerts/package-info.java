/// The alerts themselves: one register per source, merged when read.
@NullMarked
package tocsin.alerts;

import org.jspecify.annotations.NullMarked;
