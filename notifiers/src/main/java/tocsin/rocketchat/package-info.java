/// The Rocket.Chat integration.
@NullMarked
package tocsin.rocketchat;

import org.jspecify.annotations.NullMarked;
