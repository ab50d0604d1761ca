/// The Telegram integration.
@NullMarked
package tocsin.telegram;

import org.jspecify.annotations.NullMarked;
