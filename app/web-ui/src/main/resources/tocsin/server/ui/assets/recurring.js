// The form of a recurring silence. YAML replaces the fields of the window, so they are disabled while it has text.
import { completeMatchers } from "./completion.js";
import { focusFirstEmpty, one } from "./dom.js";

const { name, filter, schedule } = one("#recurring").elements;
const update = () => (one("#window").disabled = schedule.value.trim() !== "");

completeMatchers(filter);
schedule.addEventListener("input", update);
update();
focusFirstEmpty([name]);
