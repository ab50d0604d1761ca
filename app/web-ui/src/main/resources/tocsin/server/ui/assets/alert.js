// The rule's graph on the page of an alert.
import { one } from "./dom.js";
import { Output } from "./query.js";
import { formatDuration } from "./time.js";

const REFRESH_MILLIS = 30_000;
const container = one("#rule-graph");
const fields = new URL(one("#rule-link").href).searchParams;
const output = new Output(container);
const load = () => output.load("graph", fields);

container.addEventListener("zoom", ({ detail: { start, end } }) => {
  fields.set("g0.range_input", formatDuration(end - start));
  fields.set("g0.end_input", new Date(end).toISOString());
  load();
});
setInterval(() => {
  if (!document.hidden && !fields.has("g0.end_input") && !container.matches(":hover, :focus-within, [aria-busy=true]")) load();
}, REFRESH_MILLIS);
load();
