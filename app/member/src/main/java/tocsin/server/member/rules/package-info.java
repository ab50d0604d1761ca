/// The rule engine, its storages, and the queue that takes its alerts to the pipeline.
@NullMarked
package tocsin.server.member.rules;

import org.jspecify.annotations.NullMarked;
