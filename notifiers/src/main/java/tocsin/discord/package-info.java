/// The Discord integration.
///
/// Requests have `wait=true`, without which Discord reports no failures.
@NullMarked
package tocsin.discord;

import org.jspecify.annotations.NullMarked;
