/// What the readers of all files share: documents, includes, variables and time intervals.
@NullMarked
package tocsin.config;

import org.jspecify.annotations.NullMarked;
