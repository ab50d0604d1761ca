// What the query page, notebooks and the alert page share: results, the expression field and the time range.
import { element, on, one, root } from "./dom.js";
import { needsLogin, parse, request } from "./live.js";
import { Plot } from "./plot.js";
import { formatDuration, onZoneChange, parseDuration, timePicker } from "./time.js";

/** An element that shows what the server renders for a query or a text cell. */
export class Output {
  #container;
  #plot;
  #pending;

  constructor(container) {
    this.#container = container;
    this.#draw();
    onZoneChange(() => this.#draw());
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#draw());
  }

  async load(path, fields) {
    this.#pending?.abort();
    const { signal } = (this.#pending = new AbortController());
    this.#container.ariaBusy = true;
    let content;
    try {
      const body = new URLSearchParams(fields);
      const url = new URL(path, root);
      // The server picks the team before it reads the body.
      if (body.get("scope")) url.searchParams.set("scope", body.get("scope"));
      const response = await request(url, { method: "POST", body, signal });
      if (needsLogin(response)) throw new Error("your login has expired; reload the page to log in");
      if (!response.ok) throw new Error(`status ${response.status}`);
      content = await parse(response);
    } catch (error) {
      content = element("p", { className: "panel critical problem", role: "alert" }, `The request failed: ${error.message}`);
    }
    if (signal.aborted) return;
    this.#container.replaceChildren(content);
    this.#container.ariaBusy = false;
    this.#draw();
  }

  #draw() {
    this.#plot?.destroy();
    const figure = one("[data-plot]", this.#container);
    this.#plot = figure && new Plot(figure);
  }
}

/** Replaces a textarea with the PromQL editor, if this build has it. The textarea keeps the value for its form. */
export async function expressionField(textarea, run) {
  textarea.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    run();
  });
  const url = one("#editor-module")?.href;
  const editor = url && (await import(url).catch(() => null));
  if (editor) return editor.attach(textarea, root.href.replace(/\/$/, ""), run);
  return {
    replace: (text) => (textarea.value = text),
    insert(text) {
      textarea.setRangeText(text, textarea.selectionStart, textarea.selectionEnd, "end");
      textarea.focus();
    },
  };
}

/** Connects the range fields with their buttons and with zooming in plots. */
export function rangeControls(form, changed) {
  const { "g0.range_input": range, "g0.end_input": endField } = form.elements;
  const picker = timePicker(endField, () => {});

  function show(length, end) {
    range.value = formatDuration(length);
    picker.set(end >= Date.now() - 1000 ? NaN : Math.round(end / 1000) * 1000);
    changed();
  }

  on("change", "#options", changed);
  document.addEventListener("zoom", ({ detail }) => show(detail.end - detail.start, detail.end));
  on("click", "[data-move]", (button) => {
    const length = parseDuration(range.value.trim()) || 1000 * range.value || parseDuration("1h");
    const end = Date.parse(endField.value) || Date.now();
    const moves = { earlier: [length, end - length / 2], later: [length, end + length / 2], in: [length / 2, end], out: [length * 2, end], now: [length, NaN] };
    show(...moves[button.dataset.move]);
  });
}
