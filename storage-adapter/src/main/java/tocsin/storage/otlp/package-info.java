/// Metrics of OpenTelemetry, as its exporters send them by OTLP over HTTP.
@NullMarked
package tocsin.storage.otlp;

import org.jspecify.annotations.NullMarked;
