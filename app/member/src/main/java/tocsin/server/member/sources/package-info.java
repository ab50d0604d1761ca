/// Follows the senders of samples, and raises an alert when one falls silent.
@NullMarked
package tocsin.server.member.sources;

import org.jspecify.annotations.NullMarked;
