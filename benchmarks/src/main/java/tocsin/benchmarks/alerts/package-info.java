/// Alerts in bulk, and what the API answers meanwhile. The load runs against any server that has
/// the API.
@NullMarked
package tocsin.benchmarks.alerts;

import org.jspecify.annotations.NullMarked;
