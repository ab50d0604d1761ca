/// Durations as Prometheus and Alertmanager write them: `1h30m`.
@NullMarked
package tocsin.duration;

import org.jspecify.annotations.NullMarked;
