// Behaviour that all pages share.
import { all, on, one, onShortcut, preference, root, savePreference } from "./dom.js";
import "./forms.js";
import { page, Region } from "./live.js";
import { zoneName } from "./time.js";

const POLL_SECONDS = 5;

/** Alertmanager's bookmarks and notification templates link to /#/alerts and /#/silences. */
function followAlertmanagerLink() {
  const found = /^#\/(alerts|silences(?:\/[\w-]+(?:\/edit)?)?|status|receivers|)\/?(?:\?(.*))?$/.exec(location.hash);
  if (!found) return;
  const target = new URL(found[1] === "alerts" ? "" : found[1], root);
  target.search = found[2] ?? "";
  location.replace(target);
}

/** Reads changes of the page's summary to screen readers. */
function announceChanges(container) {
  const summary = () => one("[data-summary]", container)?.dataset.summary ?? "";
  let announced = summary();
  container.addEventListener("updated", () => {
    if (summary() !== announced) one("#announcer").textContent = announced = summary();
  });
}

/** A phone's menu shows all groups at once. Elsewhere a group closes when the user turns to something else. */
function manageMenu(menu) {
  const groups = all("details", menu);
  const closeOthers = (target) => {
    if (!menu.matches(":popover-open")) groups.filter((group) => !group.contains(target)).forEach((group) => (group.open = false));
  };
  menu.addEventListener("beforetoggle", (event) => groups.forEach((group) => (group.open = event.newState === "open")));
  for (const type of ["pointerdown", "focusin"]) document.addEventListener(type, (event) => closeOthers(event.target));
  menu.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    event.target.closest("details")?.querySelector("summary").focus();
    closeOthers(null);
  });
}

manageMenu(one("#menu"));
followAlertmanagerLink();
addEventListener("hashchange", followAlertmanagerLink);

new Region(one("#banner"), () => new URL("banner", root)).poll(POLL_SECONDS);
if (page?.container.dataset.refresh > 0) {
  page.poll(page.container.dataset.refresh);
  announceChanges(page.container);
}
for (const container of all("[data-embed]")) {
  const region = new Region(container, () => new URL(container.dataset.embed, root));
  region.refresh();
  region.poll(POLL_SECONDS);
}

for (const field of all("[data-remember]")) {
  field.value ||= preference(field.dataset.remember) || (field.dataset.default ?? "");
  field.addEventListener("focus", () => field.value === field.dataset.default && field.select());
  field.addEventListener("change", () => savePreference(field.dataset.remember, field.value));
}

// An on-screen keyboard would cover the button that submits the form.
if (matchMedia("(pointer: coarse)").matches) all("[popover] [autofocus]").forEach((field) => (field.autofocus = false));

// Saves computing the report twice: see zone.js.
on("click", '.bar a[href$="/noise"]', (link) => (link.search = new URLSearchParams({ timeZone: zoneName() })));

on("click", "[data-opens]", (button) => document.getElementById(button.dataset.opens).showModal());
on("click", "[data-closes]", (button) => button.closest("dialog").close());

onShortcut((event) => {
  const search = event.key === "/" && (one(".editor") ?? one("[role=search] :is(input, textarea)"));
  const control = all("[data-key]").find((each) => each.dataset.key === event.key && each.offsetParent);
  if (search || control) event.preventDefault();
  if (search) search.focus();
  else control?.click();
});
