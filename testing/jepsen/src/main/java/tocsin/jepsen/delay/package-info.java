/// Packets that arrive late, on kernels that cannot delay them: a process of its own, inside the
/// network of the member that sends.
@NullMarked
package tocsin.jepsen.delay;

import org.jspecify.annotations.NullMarked;
