/// Imports and exports Alertmanager's silences and notification log.
@NullMarked
package tocsin.server.migration;

import org.jspecify.annotations.NullMarked;
