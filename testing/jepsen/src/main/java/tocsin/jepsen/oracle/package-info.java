/// A workload whose oracle is an undisturbed Prometheus with the same targets and rules.
@NullMarked
package tocsin.jepsen.oracle;

import org.jspecify.annotations.NullMarked;
