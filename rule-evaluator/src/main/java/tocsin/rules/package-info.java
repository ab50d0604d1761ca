/// The API of the rule engine: rule files, settings, views, sinks and the manager that runs groups.
@NullMarked
package tocsin.rules;

import org.jspecify.annotations.NullMarked;
