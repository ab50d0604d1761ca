/// Backfills blocks from OpenMetrics text.
@NullMarked
package tocsin.storage.openmetrics;

import org.jspecify.annotations.NullMarked;
