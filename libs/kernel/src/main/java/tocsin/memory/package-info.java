/// The memory budget, from which components reserve bytes before they allocate them.
///
/// One metric, rule, alert name or request may hold at most eight times what it leaves free. A
/// flood therefore stops while other metrics and alerts are still accepted. Names and rules with
/// few alerts may also exceed their limit by a fifth, and take 6% from the reserve. Such alert
/// names always get a twentieth of the limit together.
///
/// Alerts from rules enter the pipeline in batches that all alert names share, so a huge result
/// does not delay other pages. Once a rule's alerts hold more than 1% of the alerts' limit, its new
/// ones are rejected before posted alerts are: at 90% of that limit, or 92% of the budget.
///
/// The member reads and discards up to 128 MiB of a refused body, because most senders see the
/// status only after they have sent everything.
///
/// A request that exceeds a fixed limit, or can never fit, gets a status that senders do not retry.
///
/// The manual lists the charges for series, alerts and queries. These are the others:
///
/// | Item | Charge | Charged until |
/// |---|---|---|
/// | Out-of-order sample or corrected rule result | 20 to 40 bytes; together at most half of what series leave free | a minute has passed; if it is older than the head, its block is written |
/// | Response of a remote storage | 3 times its size while it arrives, then its decoded size | the query or evaluation ends |
/// | Series that a rule group selects | the plan's label sets | caches are shed |
/// | Alert of a rule that has ended | 400 bytes, and 100 for each time that it ended | four hours after its last change |
/// | Alert whose resolution is held | 300 bytes, and 70 for each time that an inhibiting one fired again | five minutes after the hold, or four hours if a rewind may need it |
/// | Incident that a rule has sent | 400 bytes | six hours after its resolution |
/// | Parsed input of a request | 400 bytes for each PromQL token or YAML value, 200 for each template token, 120 for each state of a regular expression | the response is sent |
/// | Rule in a replay | 4 KiB, and its parsed expression and templates | the replay ends |
///
/// Anti-entropy offers a peer's rejected alerts again, at a reduced rate.
@NullMarked
package tocsin.memory;

import org.jspecify.annotations.NullMarked;
