/// Prometheus's relabelling rules, which change, keep or drop label sets.
@NullMarked
package tocsin.relabel;

import org.jspecify.annotations.NullMarked;
