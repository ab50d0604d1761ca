/// Connects the configured remote storages to rules and the API.
@NullMarked
package tocsin.server.storages;

import org.jspecify.annotations.NullMarked;
