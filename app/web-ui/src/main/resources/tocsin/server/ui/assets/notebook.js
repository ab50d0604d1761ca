// The notebook editor. The form holds the whole notebook, and the server renders each cell's output.
import { all, debounce, on, one } from "./dom.js";
import { restored, warnBeforeLeaving } from "./forms.js";
import { expressionField, Output, rangeControls } from "./query.js";

const SHARED_FIELDS = ["g0.range_input", "g0.end_input", "storage", "series", "fired"];
const CONCURRENT_QUERIES = 3;
const form = one("#notebook");
const outputs = new WeakMap();
const kindOf = (cell) => one("[name=kind]", cell).value;
const contents = () => JSON.stringify(all("[name=title], [name=kind], [name=content]", form).map((field) => field.value));
const savedContents = one("#not-saved") || restored.has(form) ? null : contents();
let waiting = [];

function run(cell) {
  const content = one("textarea", cell).value;
  if (kindOf(cell) === "TEXT") return outputs.get(cell).load("notebooks/text", { content });
  return outputs.get(cell).load("graph", [
    ...[...new FormData(form)].filter(([name]) => SHARED_FIELDS.includes(name)),
    ["g0.expr", content],
    ["g0.tab", kindOf(cell) === "TABLE" ? "table" : "graph"],
    ["threshold", kindOf(cell) === "THRESHOLD" ? "1" : ""],
  ]);
}

/** Runs a few queries at a time, so that a long notebook does not take all of the server's query slots. */
function runQueries() {
  const queue = (waiting = all(".cell").filter((cell) => kindOf(cell) !== "TEXT"));
  async function drain() {
    while (queue === waiting && queue.length) await run(queue.shift());
  }
  for (let started = 0; started < CONCURRENT_QUERIES; started++) drain();
}

function prepare(cell) {
  const textarea = one("textarea", cell);
  outputs.set(cell, new Output(one(".output", cell)));
  if (kindOf(cell) === "TEXT") textarea.addEventListener("input", debounce(300, () => run(cell)));
  else expressionField(textarea, () => run(cell));
}

const actions = {
  run,
  up: (cell) => cell.previousElementSibling && cell.after(cell.previousElementSibling),
  down: (cell) => cell.nextElementSibling && cell.before(cell.nextElementSibling),
  remove: (cell) => cell.remove(),
  edit(cell) {
    one("textarea", cell).toggleAttribute("hidden");
    one("textarea", cell).focus();
  },
};

on("click", "[data-cell]", (button) => actions[button.dataset.cell](button.closest(".cell")));
on("change", "select[name=kind]", (menu) => run(menu.closest(".cell")));
function addCell(template) {
  return one("#cells").appendChild(document.importNode(document.getElementById(template).content.firstElementChild, true));
}

on("click", "[data-add]", (button) => {
  const cell = addCell(button.dataset.add);
  one("textarea", cell).focus();
  prepare(cell);
});

// Enter in a range field applies the range instead of saving.
on("keydown", "#options input", (_, event) => {
  if (event.key !== "Enter") return;
  event.preventDefault();
  runQueries();
});
warnBeforeLeaving(() => contents() !== savedContents, (event) => event.target === form);

if (restored.has(form)) {
  const draft = restored.get(form);
  one("#cells").replaceChildren();
  draft.getAll("kind").forEach((kind, index) => {
    const cell = addCell(kind === "TEXT" ? "text-cell" : "query-cell");
    one("[name=kind]", cell).value = kind;
    one("textarea", cell).value = draft.getAll("content")[index];
  });
}
all(".cell").forEach(prepare);
rangeControls(form, runQueries);
runQueries();
