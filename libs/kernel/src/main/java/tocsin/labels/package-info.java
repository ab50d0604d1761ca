/// Label sets, matchers over them and the fingerprints that identify them. Everything an alert or a
/// series is known by.
@NullMarked
package tocsin.labels;

import org.jspecify.annotations.NullMarked;
