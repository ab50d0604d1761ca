/// Converts `PrometheusRule` and `AlertmanagerConfig` objects, from Kubernetes or from manifests.
@NullMarked
package tocsin.server.cli.kubernetes;

import org.jspecify.annotations.NullMarked;
