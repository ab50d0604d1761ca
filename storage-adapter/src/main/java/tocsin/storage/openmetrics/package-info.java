/// OpenMetrics text, made into blocks.
@NullMarked
package tocsin.storage.openmetrics;

import org.jspecify.annotations.NullMarked;
