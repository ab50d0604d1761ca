/// Reads and prints `alertmanager.yml`, and the routing files of teams.
@NullMarked
package tocsin.config.alertmanager;

import org.jspecify.annotations.NullMarked;
