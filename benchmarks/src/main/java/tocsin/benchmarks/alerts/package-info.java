/// Alerts in bulk, and what the API answers meanwhile.
@NullMarked
package tocsin.benchmarks.alerts;

import org.jspecify.annotations.NullMarked;
