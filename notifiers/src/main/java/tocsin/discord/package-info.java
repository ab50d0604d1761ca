/// The Discord integration.
@NullMarked
package tocsin.discord;

import org.jspecify.annotations.NullMarked;
