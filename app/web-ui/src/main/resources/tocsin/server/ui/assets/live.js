// Fetches the live parts of pages, which the server renders.
import { all, one } from "./dom.js";
import { morph } from "./morph.js";
import { localize } from "./time.js";

const TIMEOUT_MILLIS = 15_000;
const failing = new Set();

export function request(url, options = {}) {
  return fetch(url, { ...options, redirect: "manual", headers: { "X-Tocsin-Live": "1", "X-Tocsin-Page": document.body.dataset.pageId, ...options.headers } });
}

/** Tocsin answers an expired login with 401. A proxy that logs users in may redirect, or answer with 403. */
export const needsLogin = (response) => response.type === "opaqueredirect" || [401, 403].includes(response.status);

/** Parses a response. Its relative links are resolved, because it may be shown on a page with another path. */
export async function parse(response) {
  const template = document.createElement("template");
  template.innerHTML = await response.text();
  for (const name of ["href", "action"]) {
    for (const link of all(`[${name}^="."]`, template.content)) {
      link.setAttribute(name, new URL(link.getAttribute(name), response.url));
    }
  }
  localize(template.content);
  return template.content;
}

/** An element that shows the live part of a URL. It dispatches "updated" after each change. */
export class Region {
  #etag = "";
  #pending = null;

  constructor(container, url) {
    this.container = container;
    this.url = url;
  }

  /** Loads the current URL. A later call cancels this one. */
  async refresh(options = {}) {
    this.#pending?.abort();
    const call = (this.#pending = new AbortController());
    const timeout = setTimeout(() => call.abort(), TIMEOUT_MILLIS);
    try {
      const headers = this.#etag ? { "If-None-Match": this.#etag } : {};
      await this.#show(await request(this.url(), { ...options, headers, signal: call.signal }));
      failing.delete(this);
    } catch {
      if (this.#pending === call) failing.add(this);
    }
    clearTimeout(timeout);
    if (this.#pending === call) this.#pending = null;
    one("#offline").hidden = failing.size === 0 || !one("#expired").hidden;
  }

  async #show(response) {
    one("#expired").hidden = !needsLogin(response);
    if (response.status === 304) return;
    if (!response.ok && response.status !== 404) throw new Error(`status ${response.status}`);
    const content = await parse(response);
    if (!response.ok) {
      // What the page showed no longer exists. The error page says so, unless it came from a proxy.
      const message = one("main .empty", content);
      if (!message) throw new Error("status 404");
      content.replaceChildren(message);
    }
    const focused = document.activeElement;
    morph(this.container, content);
    if (focused !== document.activeElement) focused.focus({ preventScroll: true });
    this.#etag = response.headers.get("ETag") ?? "";
    this.container.dispatchEvent(new Event("updated"));
  }

  /** Refreshes periodically while the page is visible, and at once when the user returns to it. */
  poll(seconds) {
    const tick = () => document.hidden || this.#pending || this.refresh();
    setInterval(tick, seconds * 1000);
    document.addEventListener("visibilitychange", tick);
    addEventListener("online", tick);
  }
}

/** The live part of this page, if it has one. */
export const page = one("#live") && new Region(one("#live"), () => location.origin + location.pathname + location.search);
