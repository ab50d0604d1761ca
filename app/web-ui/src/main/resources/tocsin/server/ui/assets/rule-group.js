// The rule editor: the query editor for one rule's expression, and a warning before a draft is lost.
import { one } from "./dom.js";
import { expressionField, Output } from "./query.js";

const form = one("#group");
const { text, rule, expression } = form.elements;
const output = new Output(one("#result"));
const run = () => output.load("graph", { "g0.expr": expression.value, "g0.tab": "0", "g0.range_input": "6h" });
const chosen = () => rule.selectedOptions[0]?.dataset.expression ?? "";

// The box follows its rule until the user edits it.
let shown = chosen();
const isEdited = () => expression.value.trim() !== shown.trim();

let submitted = false;
form.addEventListener("submit", (event) => {
  const action = event.submitter?.value;
  const leftOut = ["save", "check", "replay"].includes(action) && isEdited();
  if (leftOut && !confirm("The changed expression has not been put into its rule. Continue without it?")) event.preventDefault();
  else submitted = action !== "rollback";
});
form.addEventListener("formdata", ({ formData }) => isEdited() || formData.delete("expression"));
addEventListener("beforeunload", (event) => {
  if (!submitted && (text.value !== text.defaultValue || "unsaved" in form.dataset)) event.preventDefault();
});

expression.value ||= chosen();
one("#run").addEventListener("click", run);
const editor = await expressionField(expression, run);
let selected = rule.value;
rule.addEventListener("change", () => {
  if (isEdited() && !confirm("The changed expression has not been put into its rule. Drop it?")) rule.value = selected;
  else editor.replace((shown = chosen()));
  selected = rule.value;
});
