/// Mimir's configuration API, and the versions of what it stores.
@NullMarked
package tocsin.server.api.configs;

import org.jspecify.annotations.NullMarked;
