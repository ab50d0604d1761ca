/// The rules and routes that teams maintain themselves, wherever they are stored.
@NullMarked
package tocsin.server.teams;

import org.jspecify.annotations.NullMarked;
