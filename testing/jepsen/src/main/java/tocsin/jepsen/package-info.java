/// The Jepsen-style harness: injects faults into real members and checks the histories.
@NullMarked
package tocsin.jepsen;

import org.jspecify.annotations.NullMarked;
