/// Templates in the labels and annotations of rules, with Prometheus's template functions.
@NullMarked
package tocsin.config.rules;

import org.jspecify.annotations.NullMarked;
