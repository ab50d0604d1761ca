/// The rule groups and Alertmanager configurations that are stored in the cluster, with versions.
@NullMarked
package tocsin.server.configs;

import org.jspecify.annotations.NullMarked;
