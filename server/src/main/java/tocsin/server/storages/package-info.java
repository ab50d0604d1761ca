/// Storages elsewhere, as the configuration names them, joined to rules and to the API.
@NullMarked
package tocsin.server.storages;

import org.jspecify.annotations.NullMarked;
