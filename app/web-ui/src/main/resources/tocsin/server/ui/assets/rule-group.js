// The rule editor: the query editor for one rule's expression, and a warning before a draft is lost.
import { one } from "./dom.js";
import { warnBeforeLeaving } from "./forms.js";
import { expressionField, Output } from "./query.js";
import { formatDuration } from "./time.js";

const form = one("#group");
const { text, rule, expression } = form.elements;
const output = new Output(one("#result"));
const GRAPH = "#graph";
const chosen = () => rule.selectedOptions[0]?.dataset.expression ?? "";

// The box follows its rule until the user edits it.
let shown = chosen();
const isEdited = () => expression.value.trim() !== shown.trim();

/** Only the server reads YAML, so a changed text is checked first, and the next page draws the graph. */
function run() {
  if (text.value !== text.defaultValue && !isEdited()) {
    form.action += GRAPH;
    form.requestSubmit(one("[value=check]"));
    form.action = form.action.replace(GRAPH, "");
    return;
  }
  draw({ "g0.range_input": "6h" });
}

const draw = (range) => output.load("graph", { "g0.expr": expression.value, "g0.tab": "0", ...range, scope: one("#result").dataset.scope });
one("#result").addEventListener("zoom", ({ detail: { start, end } }) => draw({ "g0.range_input": formatDuration(end - start), "g0.end_input": new Date(end).toISOString() }));

form.addEventListener("submit", (event) => {
  const leftOut = ["save", "check", "replay"].includes(event.submitter?.value) && isEdited();
  if (leftOut && !confirm("The changed expression has not been put into its rule. Continue without it?")) event.preventDefault();
});
form.addEventListener("formdata", ({ formData }) => isEdited() || formData.delete("expression"));
warnBeforeLeaving(
  () => text.value !== text.defaultValue || "unsaved" in form.dataset,
  (event) => event.target === form && event.submitter?.value !== "rollback",
);

expression.value ||= chosen();
one("#run").addEventListener("click", run);
if (location.hash === GRAPH && !one("#not-saved") && text.value === text.defaultValue) {
  one("#run").scrollIntoView();
  run();
}
const editor = await expressionField(expression, run);
let selected = rule.value;
rule.addEventListener("change", () => {
  if (isEdited() && !confirm("The changed expression has not been put into its rule. Drop it?")) rule.value = selected;
  else editor.replace((shown = chosen()));
  selected = rule.value;
});
