// Completes matchers from the labels of the current alerts.
import { debounce, element, root } from "./dom.js";

const QUOTED = /"(\\.|[^"\\])*"/g;
const OPEN_VALUE = /("(?:\\.|[^"\\])*"|[^\s,{}=!"]+)\s*(=~|!~|!=|=)\s*(?:"((?:\\.|[^"\\])*)|([^\s,{}"]*))$/;
const OPEN_WORD = /[^\s,{}=!"]+$/;

/** The term that ends at the caret, or null if there is nothing to complete. */
function termAt(before) {
  const value = OPEN_VALUE.exec(before);
  const found = value ?? OPEN_WORD.exec(before);
  if (!found || before.slice(0, found.index).replace(QUOTED, "").includes('"')) return null;
  if (!value) return { start: found.index, label: "", operator: "=", text: found[0] };
  return { start: found.index, label: value[1].replace(/^"|"$/g, ""), operator: value[2], text: value[3] ?? value[4] };
}

function matcherText({ label, value }, operator) {
  // Only the grammar that a quoted name selects has escapes for control characters.
  const plain = /^[^\s,{}=!~"'`\\]+$/.test(label) && !/[\0-\t\v-\x1f]/.test(value ?? "");
  const name = plain ? label : JSON.stringify(label);
  if (value === undefined) return name + operator;
  return name + operator + JSON.stringify(operator.endsWith("~") ? value.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&") : value);
}

export function completeMatchers(field) {
  const list = element("ul", { id: `${field.id}-suggestions`, className: "suggestions", role: "listbox", ariaLabel: "Suggestions" });
  let active = -1;
  let wanted = null;

  function activate(index) {
    active = index;
    [...list.children].forEach((item, at) => (item.ariaSelected = at === index));
    field.setAttribute("aria-activedescendant", list.children[index]?.id ?? "");
  }

  function show(items) {
    list.replaceChildren(...items);
    list.hidden = items.length === 0;
    if (field.role) field.ariaExpanded = !list.hidden;
    activate(-1);
  }

  function close() {
    wanted = null;
    show([]);
  }

  function option(completion, index) {
    const text = matcherText(completion, wanted.operator);
    const onclick = () => {
      const closingQuote = field.value[field.selectionStart] === '"' ? 1 : 0;
      field.setRangeText(text, wanted.start, field.selectionStart + closingQuote, "end");
      field.dispatchEvent(new Event("input", { bubbles: true }));
    };
    return element("li", { id: `${list.id}-${index}`, role: "option", onclick },
      element("code", {}, text), element("span", { className: "aside" }, completion.count));
  }

  const suggest = debounce(120, async () => {
    const term = wanted;
    if (!term) return;
    const url = new URL(`alerts/completions?${new URLSearchParams({ label: term.label, text: term.text })}`, root);
    const completions = await fetch(url).then((response) => (response.ok ? response.json() : [])).catch(() => []);
    if (term === wanted) show(completions.map(option));
  });

  function onKey(event) {
    const count = list.children.length;
    if (count && event.key === "ArrowDown") activate((active + 1) % count);
    else if (count && event.key === "ArrowUp") activate((active < 1 ? count : active) - 1);
    else if (active >= 0 && (event.key === "Enter" || event.key === "Tab")) list.children[active].click();
    else if (event.key === "Escape" && !count) return field.blur();
    else if (["Escape", "Enter", "ArrowLeft", "ArrowRight", "Home"].includes(event.key)) return close();
    else return;
    event.preventDefault();
  }

  if (field instanceof HTMLInputElement) field.role = "combobox";
  field.ariaAutoComplete = "list";
  field.setAttribute("aria-controls", list.id);
  field.after(list);
  field.addEventListener("keydown", onKey);
  field.addEventListener("blur", close);
  field.addEventListener("click", close);
  field.addEventListener("input", () => {
    close();
    wanted = termAt(field.value.slice(0, field.selectionStart));
    suggest();
  });
  list.addEventListener("mousedown", (event) => event.preventDefault());
  close();
}
