// The alert list: changing the view without a page load, selection and keyboard navigation.
import { completeMatchers } from "./completion.js";
import { all, debounce, on, one, onShortcut, root } from "./dom.js";
import { page } from "./live.js";

const filter = one("#filter");
const parameter = (name) => new URLSearchParams(location.search).getAll(name).join(", ");
const checkboxes = () => all("[type=checkbox][form=bulk]");
const isIncomplete = (text) => /"|[=~!]\s*$/.test(text.replace(/"(\\.|[^"\\])*"/g, "quoted"));
const search = () => change("filter", filter.value.trim(), { typed: true, replace: history.state?.typed });

/** Typing and expanding groups replace the history entry, so that Back skips over them. */
function show(url, { replace = false, typed = false } = {}) {
  if (String(url) !== location.href) history[replace ? "replaceState" : "pushState"]({ typed }, "", url);
  return page.refresh();
}

function change(name, value, options) {
  const url = new URL(location.href);
  for (const obsolete of [name, "page", "open"]) url.searchParams.delete(obsolete);
  if (value) url.searchParams.set(name, value);
  show(url, options);
}

function select(boxes, selected) {
  boxes.forEach((box) => (box.checked = selected));
  const checked = checkboxes().filter((box) => box.checked);
  const count = checked
    .filter((box) => !box.matches(".group-row:has(:checked) + .group-body *"))
    .reduce((sum, box) => sum + Number(box.dataset.count), 0);
  one("#selection").textContent = `${count} alert${count === 1 ? "" : "s"} selected`;
  const selectAll = one("#select-all");
  if (!selectAll) return;
  selectAll.checked = checked.length === checkboxes().length;
  selectAll.indeterminate = count > 0 && !selectAll.checked;
}

/** Opens the acknowledgement form for one row. Closing the form restores the selection. */
function acknowledge(row) {
  const dialog = one("#ack-fields");
  const heading = one("h2", dialog);
  const before = { heading: heading.textContent, selected: checkboxes().filter((box) => box.checked) };
  const box = one("[form=bulk]", row);
  select(checkboxes(), false);
  box.click();
  heading.textContent = `Acknowledge ${one(".name", row).textContent}${box.dataset.count > 1 ? ` (${box.dataset.count} alerts)` : ""}`;
  dialog.showPopover();
  dialog.addEventListener("beforetoggle", () => {
    heading.textContent = before.heading;
    select(checkboxes(), false);
    select(before.selected, true);
  }, { once: true });
}

/** The form acts on what was selected when it opened, even if a refresh has removed those rows since. */
function keepSelectionWhileOpen(dialog) {
  let kept = [];
  dialog.addEventListener("beforetoggle", ({ newState }) => {
    kept = newState === "open" ? checkboxes().filter((box) => box.checked) : [];
  });
  one("#bulk").addEventListener("formdata", ({ formData }) => {
    for (const box of kept) if (!box.isConnected) formData.append(box.name, box.value);
  });
}

function pointBulkActionsAtView() {
  const withView = (url) => Object.assign(new URL(url), { search: location.search });
  one("#bulk").action = withView(one("#bulk").action);
  for (const button of all("#bulk [formaction]")) button.formAction = withView(button.formAction);
}

completeMatchers(filter);
keepSelectionWhileOpen(one("#ack-fields"));
filter.addEventListener("input", debounce(80, () => {
  if (!isIncomplete(filter.value) && filter.value.trim() !== parameter("filter")) search();
}));
on("submit", "#search", (_, event) => {
  event.preventDefault();
  search();
});
on("change", "select[form=search]", (menu) => change(menu.name, menu.value));

on("click", "#live a", async (link, event) => {
  if (link.origin !== root.origin || link.pathname !== root.pathname || link.hash || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  const toggles = "toggle" in link.dataset;
  const shown = show(link.href, { replace: toggles });
  filter.value = parameter("filter");
  await shown;
  if (!toggles) scrollTo(0, 0);
});
on("click", ".group-row", (row, event) => {
  if (!event.target.closest("a, input, button") && getSelection().isCollapsed) one(".name", row).click();
});
addEventListener("popstate", () => {
  filter.value = parameter("filter");
  page.refresh();
});

page.container.addEventListener("updated", () => {
  filter.setAttribute("aria-invalid", Boolean(one("#problem")));
  for (const menu of all("select[form=search]")) if (menu.value !== parameter(menu.name)) menu.value = parameter(menu.name);
  pointBulkActionsAtView();
  // A selected group stands for all its alerts, including rows that have just appeared.
  select(all(".group-row:has(:checked) + .group-body [form=bulk]"), true);
});

on("change", "[name=selectedGroup]", (box) => select(all("[form=bulk]", box.closest("li")), box.checked));
on("change", "[name=selectedAlert]", (box) => select(all("[name=selectedGroup]", box.closest("#items > li")), false));
on("change", "#select-all", (box) => select(checkboxes(), box.checked));
on("click", "#deselect", () => select(checkboxes(), false));
on("click", "#show-filters", (button) => (button.ariaExpanded = button.ariaExpanded !== "true"));
on("click", "[data-acknowledges]", (button) => acknowledge(button.closest("[data-row]")));

onShortcut((event) => {
  const rows = all("[data-row]");
  const row = document.activeElement.closest("[data-row]");
  const step = { j: 1, k: -1 }[event.key];
  if (step) rows[rows.indexOf(row) + step]?.querySelector(".name").focus();

  const box = row && one("[form=bulk]", row);
  if (!box?.offsetParent || event.defaultPrevented) return;
  if (event.key === "x") box.click();
  if (event.key === "a" || event.key === "s") {
    // Nothing is selected, so the shortcut applies to the current row.
    event.preventDefault();
    box.click();
    one(`[data-key=${event.key}]`).click();
  }
});
