/// Copies `PrometheusRule` objects from Kubernetes into rule files.
@NullMarked
package tocsin.server.cli.kubernetes;

import org.jspecify.annotations.NullMarked;
