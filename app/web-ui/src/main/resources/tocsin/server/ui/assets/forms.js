// What every form that changes something shares: its draft survives a lost connection and an ended session, and the page keeps its place.
import { all, element, on, one } from "./dom.js";

const KEY = "tocsin.sent";
const here = () => location.pathname + location.search;

/** By form, the fields of a draft that got no response. They have been put back. */
export const restored = new WeakMap();

/** Shows why a form was not sent, beside its button. */
export function showFormError(button, text) {
  one(".unsent")?.remove();
  (button.closest(".actions, .filter") ?? button).after(element("p", { className: "problem unsent", role: "alert" }, text));
}

/** Asks before a page with unsaved changes is left, unless a form is taking them to the server. */
export function warnBeforeLeaving(hasChanges, takesChanges) {
  let sending = false;
  // The window hears last, so it knows whether the form was stopped.
  addEventListener("submit", (event) => (sending = takesChanges(event) && !event.defaultPrevented));
  addEventListener("beforeunload", (event) => {
    if (!sending && hasChanges()) event.preventDefault();
    sending = false;
  });
}

on("submit", "form[method=post]", (form, event) => {
  if (!form.elements["page-id"] || event.defaultPrevented) return;
  const offline = !navigator.onLine || !one("#offline").hidden;
  if (offline || !one("#expired").hidden) {
    event.preventDefault();
    showFormError(event.submitter ?? form, `Nothing was sent. ${offline ? "Try again when the connection is back." : "Log in in another tab, and try again."}`);
    return;
  }
  try {
    sessionStorage.setItem(KEY, JSON.stringify({ page: here(), top: scrollY, form: form.id, fields: [...new FormData(form)] }));
  } catch {
    // Storage is disabled or full.
  }
});

/** The page's ID and the version come back too, so the form still acts once and undoes nothing. */
function restore(form, fields) {
  const draft = new FormData();
  fields.forEach(([name, value]) => draft.append(name, value));
  const seen = new Map();
  for (const field of [...form.elements].filter((each) => each.name && each.localName !== "button")) {
    const values = draft.getAll(field.name);
    const index = seen.get(field.name) ?? 0;
    seen.set(field.name, index + 1);
    if (field.type === "checkbox") field.checked = values.includes(field.value);
    else if (index < values.length) field.value = values[index];
  }
  restored.set(form, draft);
  form.closest("details")?.setAttribute("open", "");
  form.before(element("p", { className: "panel warning", role: "status" }, "This form got no response, so your draft was kept. You can send it again."));
}

/** Going back to the response to an earlier form sends that form again. Its response is none to the draft. */
const responds = "responds" in document.body.dataset && (one("#notice") || performance.getEntriesByType("navigation")[0]?.type === "navigate");

function takeSent() {
  try {
    const sent = JSON.parse(sessionStorage.getItem(KEY));
    if (responds || sent?.page === here()) sessionStorage.removeItem(KEY);
    return sent?.page === here() ? sent : null;
  } catch {
    return null;
  }
}

const sent = takeSent();
if (sent && one("#notice")) scrollTo(0, sent.top);
else if (sent && !responds) all("form[id]").filter((form) => form.id === sent.form).forEach((form) => restore(form, sent.fields));

on("click", "#notice button", (button) => button.parentElement.remove());
