/// The list of integrations.
@NullMarked
package tocsin.notifier;

import org.jspecify.annotations.NullMarked;
