/// Escalation steps, people, schedules and overrides: who is paged, and when. This package is not
/// API.
///
/// One function, `ReceiverGraph`, turns a receiver and a time into a chain of pages. Delivery,
/// `explain`, the checks and the console all use it.
///
/// Ana's push is rejected at 03:00, and her mail server is down. Her mail is tried at 03:00 instead
/// of 03:03. At 03:02 it counts as failed, and the schedule's fallback is paged. Ben's step stays
/// at 03:15, and both of Ana's pages are still retried.
///
/// A receiver has failed for a group when each of its integrations has a dead letter, has been
/// retried for two minutes, or has reported a call or message as not answered or not delivered.
/// Waiting behind your own `rate` is no failure.
///
/// | What has failed | What takes its time |
/// |---|---|
/// | A person's receiver | That person's next receiver |
/// | All receivers of everybody whom a step has chosen | The schedule's `fallback` |
/// | All steps with the same `after`, including their schedules' fallbacks | The steps with the next `after` |
///
/// The outbox's `fallback` always waits for its own `after`. A page that stays undelivered gets the
/// fallback of its receiver and that of the route's receiver. A person who is a fallback in several
/// ways is notified once.
///
/// `TocsinPagingFailed` fires within 5 s once all of these have failed. If a receiver has steps,
/// its own integrations do not count, because a chat message wakes nobody. An unanswered call stays
/// a failure for a day or until the steps start again, even if a later call is answered.
///
/// A step, person or fallback can name a receiver that has `escalations` of its own and no
/// integration. Its steps then count from when it was reached. Any other receiver contributes only
/// its integrations.
///
/// Steps that lead back to where they came from count as failed. So do those more than five
/// receivers deep, or beyond 1,000 pages.
///
/// A step with `next: true` chooses when it is due, and keeps its choice after a handoff. It takes
/// the next person in the rotations and the calendar who is neither on call nor removed by an
/// override at that moment. `GET /api/tocsin/v1/schedules` gives that person as `backup`.
@NullMarked
package tocsin.oncall;

import org.jspecify.annotations.NullMarked;
