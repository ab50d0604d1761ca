/// Escalation steps, people, schedules and overrides: who is paged, and when. This package is not
/// API.
@NullMarked
package tocsin.oncall.internal;

import org.jspecify.annotations.NullMarked;
