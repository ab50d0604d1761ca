/// Template and delivery benchmarks.
@NullMarked
package tocsin.benchmarks.notifications;

import org.jspecify.annotations.NullMarked;
