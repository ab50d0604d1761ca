// The rule editor: the query editor for one rule's expression, and a warning before a draft is lost.
import { one } from "./dom.js";
import { expressionField, Output } from "./query.js";

const form = one("#group");
const { text, rule, expression } = form.elements;
const output = new Output(one("#result"));
const run = () => output.load("graph", { "g0.expr": expression.value, "g0.tab": "0", "g0.range_input": "6h" });
const chosen = () => rule.selectedOptions[0]?.dataset.expression ?? "";

let submitted = false;
form.addEventListener("submit", ({ submitter }) => (submitted = submitter?.value !== "rollback"));
addEventListener("beforeunload", (event) => {
  if (!submitted && (text.value !== text.defaultValue || "unsaved" in form.dataset)) event.preventDefault();
});

expression.value ||= chosen();
one("#run").addEventListener("click", run);
const editor = await expressionField(expression, run);
rule.addEventListener("change", () => editor.replace(chosen()));
