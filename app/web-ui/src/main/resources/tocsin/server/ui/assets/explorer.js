// The metrics explorer: searches metric names, and shows their metadata and labels.
import { element, on, one, root } from "./dom.js";

const MAX_METRICS = 100;
const MAX_SERIES = 1000;
const MAX_VALUES = 10;

async function api(path, parameters = {}) {
  const body = await (await fetch(new URL(`api/v1/${path}?${new URLSearchParams(parameters)}`, root))).json();
  if (body.status !== "success") throw new Error(body.error);
  return body.data;
}

function selector(metric, label, value) {
  const matcher = label ? `${/^[a-z_]\w*$/i.test(label) ? label : JSON.stringify(label)}=${JSON.stringify(value)}` : "";
  if (/^[a-z_:][\w:]*$/i.test(metric)) return matcher ? `${metric}{${matcher}}` : metric;
  return `{${JSON.stringify(metric)}${matcher && `, ${matcher}`}}`;
}

export function metricsExplorer(insert) {
  const dialog = one("#explorer");
  const search = one("input", dialog);
  const status = one("[role=status]", dialog);
  const fail = (error) => (status.textContent = `Loading failed: ${error.message}`);
  let names = [];
  let metadata = {};

  function choice(text, expression, className = "") {
    const onclick = () => {
      dialog.close();
      insert(expression);
    };
    return element("button", { className, onclick }, text);
  }

  async function showLabels(metric, details) {
    const series = await api("series", { "match[]": selector(metric), limit: MAX_SERIES });
    for (const label of new Set(series.flatMap(Object.keys).filter((name) => name !== "__name__"))) {
      const values = [...new Set(series.map((labels) => labels[label]).filter(Boolean))].sort();
      const chips = values.slice(0, MAX_VALUES).map((value) => choice(value, selector(metric, label, value), "chip"));
      details.append(element("p", {}, `${label}: `, ...chips, values.length > MAX_VALUES ? " and more" : ""));
    }
  }

  function entry(metric) {
    const { type, help } = metadata[metric]?.[0] ?? {};
    const details = element("details", {}, element("summary", {}, "Labels"));
    details.addEventListener("toggle", () => showLabels(metric, details).catch(fail), { once: true });
    return element("li", {}, choice(metric, selector(metric)), " ", element("span", { className: "aside" }, [type, help].filter(Boolean).join(" · ")), details);
  }

  function draw() {
    const words = search.value.toLowerCase().split(/\s+/);
    const found = names.filter((name) => words.every((word) => name.toLowerCase().includes(word)));
    one("ul", dialog).replaceChildren(...found.slice(0, MAX_METRICS).map(entry));
    status.textContent = `Showing ${Math.min(found.length, MAX_METRICS)} of ${names.length} metrics in the default storage`;
  }

  async function load() {
    status.textContent = "Loading…";
    // Some storages have no metadata.
    [names, metadata] = await Promise.all([api("label/__name__/values"), api("metadata").catch(() => ({}))]);
    draw();
  }

  search.addEventListener("input", draw);
  on("click", "[data-opens=explorer]", () => load().catch(fail));
}
