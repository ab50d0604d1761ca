// The query page and its history.
import { debounce, element, on, one, preference, savePreference } from "./dom.js";
import { metricsExplorer } from "./explorer.js";
import { expressionField, Output, rangeControls } from "./query.js";

const MAX_HISTORY = 50;
const form = one("#query");
const output = new Output(one("#result"));
const recentQueries = () => JSON.parse(preference("queries") || "[]");
let shownSearch = location.search;

function remember() {
  const query = one("#expr").value.trim();
  if (query) savePreference("queries", JSON.stringify([...new Set([query, ...recentQueries()])].slice(0, MAX_HISTORY)));
}

// Enter in an option fires both "change" and "submit".
const run = debounce(0, () => {
  const fields = new URLSearchParams([...new FormData(form)].filter(([, value]) => value));
  shownSearch = `?${fields}`;
  if (shownSearch !== location.search) history.pushState(null, "", shownSearch + location.hash);
  remember();
  output.load("graph", fields);
});

function historyEntry(query) {
  async function rerun() {
    one("#history").close();
    (await field).replace(query);
    run();
  }
  return element("li", {}, element("button", { onclick: rerun }, query));
}

const field = expressionField(one("#expr"), run);
rangeControls(form, run);
metricsExplorer(async (text) => (await field).insert(text));
remember();

form.addEventListener("submit", (event) => {
  if (event.submitter?.hasAttribute("formaction")) return;
  event.preventDefault();
  run();
});
addEventListener("popstate", () => location.search === shownSearch || location.reload());
on("click", "[data-opens=history]", () => one("#history ul").replaceChildren(...recentQueries().map(historyEntry)));
on("click", "#clear-history", () => savePreference("queries", ""));
