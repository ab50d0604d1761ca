// Small helpers for the DOM and for preferences stored in the browser.

export const root = new URL(document.body.dataset.root, location.href);
export const one = (selector, parent = document) => parent.querySelector(selector);
export const all = (selector, parent = document) => [...parent.querySelectorAll(selector)];

export function element(tag, properties = {}, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

/** Handles an event for all elements that match, including those added later. */
export function on(type, selector, handler) {
  document.addEventListener(type, (event) => {
    const target = event.target.closest?.(selector);
    if (target) handler(target, event);
  });
}

/** Handles keys that are pressed outside text fields and dialogs. */
export function onShortcut(handler) {
  document.addEventListener("keydown", (event) => {
    const typing = event.target.closest("input:not([type=checkbox]), textarea, select, .editor");
    if (!typing && !event.ctrlKey && !event.metaKey && !event.altKey && !one("dialog[open], :popover-open")) handler(event);
  });
}

/** Puts the cursor where typing must begin, unless that opens an on-screen keyboard. */
export function focusFirstEmpty(fields) {
  if (!matchMedia("(pointer: coarse)").matches) fields.find((field) => !field.value)?.focus();
}

export function debounce(millis, action) {
  let timer;
  return () => {
    clearTimeout(timer);
    timer = setTimeout(action, millis);
  };
}

export function preference(name) {
  try {
    return localStorage.getItem(`tocsin.${name}`) ?? "";
  } catch {
    return "";
  }
}

export function savePreference(name, value) {
  try {
    localStorage.setItem(`tocsin.${name}`, value);
  } catch {
    // Storage is disabled or full. Pages work without it.
  }
}
