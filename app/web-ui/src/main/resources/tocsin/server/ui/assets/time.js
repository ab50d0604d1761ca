// The server renders and reads UTC. This module shows times in the browser's zone unless the UTC switch is on.
import { all, element, one, preference, savePreference } from "./dom.js";

const TIMESTAMP = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/;
const VERBATIM = "time, code, pre, textarea, option, svg, .chip, .notes, .summary, .verbatim";
const UNITS = { ms: 1, s: 1e3, m: 6e4, h: 36e5, d: 864e5, w: 6048e5, y: 31536e6 };
const zoneNames = new Intl.DateTimeFormat("en-GB", { timeZoneName: "short" });
const utcSwitch = one("#utc");

export const isUtc = () => utcSwitch.checked;
export const zoneName = () => (isUtc() ? "UTC" : zoneNames.resolvedOptions().timeZone);
export const onZoneChange = (listener) => utcSwitch.addEventListener("change", listener);

/** The wall-clock time in the selected zone, in the format of a datetime-local input. */
function wallClock(date) {
  if (isNaN(date)) return "";
  const offset = isUtc() ? 0 : date.getTimezoneOffset() * UNITS.m;
  return new Date(date - offset).toISOString().slice(0, 19);
}

export function formatTime(date) {
  const zone = isUtc() ? "UTC" : zoneNames.formatToParts(date).find((part) => part.type === "timeZoneName").value;
  return `${wallClock(date).replace("T", " ")} ${zone}`;
}

/** The weekday, day, month and clock time in the selected zone. */
export function dateParts(millis) {
  const [weekday, day, month, , clock] = new Date(`${wallClock(new Date(millis))}Z`).toUTCString().split(/,? /);
  return { weekday, day: Number(day), month, clock: clock?.slice(0, 5) };
}

/** For pages that name the zone once. A distant date keeps its year. */
function formatShort(date) {
  const { weekday, day, month, clock } = dateParts(date);
  return Math.abs(date - Date.now()) > UNITS.y / 2 ? formatTime(date) : `${weekday} ${day} ${month} ${clock}`;
}

/** The start of the day that is some days after a time, in the selected zone. */
export function midnight(millis, days) {
  return new Date(millis)[isUtc() ? "setUTCHours" : "setHours"](24 * days, 0, 0, 0);
}

/** The milliseconds in a Prometheus duration, or NaN. */
export function parseDuration(text) {
  if (!/^(\d+(ms|[smhdwy]))+$/.test(text)) return NaN;
  return [...text.matchAll(/(\d+)(ms|[smhdwy])/g)].reduce((sum, [, count, unit]) => sum + count * UNITS[unit], 0);
}

export function formatDuration(millis) {
  let text = "";
  for (const unit of "dhms") {
    if (millis >= UNITS[unit]) text += Math.floor(millis / UNITS[unit]) + unit;
    millis %= UNITS[unit];
  }
  return text || "1s";
}

/** Wraps the timestamps inside server messages in time elements. */
function markTimestamps(parent) {
  const texts = document.createTreeWalker(parent, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const node = texts.currentNode;
    const found = TIMESTAMP.exec(node.data);
    if (!found || node.parentElement?.closest(VERBATIM)) continue;
    const timestamp = node.splitText(found.index);
    timestamp.splitText(found[0].length);
    timestamp.replaceWith(element("time", { dateTime: found[0] }, found[0]));
  }
}

/** Within data-clock, today's times have no date. */
function shownAs(time, date) {
  if ("short" in time.dataset) return formatShort(date);
  const today = `${wallClock(new Date()).slice(0, 10)} `;
  return time.closest("[data-clock]") ? formatTime(date).replace(today, "") : formatTime(date);
}

/** Converts absolute times. Relative ones, such as "3m ago", get the converted time as a tooltip. */
export function localize(parent) {
  markTimestamps(parent);
  for (const label of all("[data-zone]", parent)) label.textContent = zoneName();
  for (const time of all("time[datetime]", parent)) {
    const date = new Date(time.dateTime);
    if (isNaN(date)) continue;
    time.title = formatTime(date);
    if (/\d\d:\d\d/.test(time.textContent)) time.textContent = shownAs(time, date);
  }
}

/** Shows a picker in place of a field with an RFC 3339 time. The field keeps its exact value until the user picks another. */
export function timePicker(field, onPick, step = 1) {
  const picker = element("input", { type: "datetime-local", step, id: field.id, required: field.required, max: "9999-12-31T23:59:59" });
  let shown = new Date(field.value);
  const draw = () => (picker.value = wallClock(shown));
  const store = () => (field.value = isNaN(shown) ? "" : shown.toISOString());
  field.removeAttribute("id");
  field.type = "hidden";
  field.after(picker);
  picker.addEventListener("change", () => {
    shown = new Date(picker.value && picker.value + (isUtc() ? "Z" : ""));
    store();
    onPick();
  });
  onZoneChange(draw);
  draw();
  return {
    /** Sets the time; NaN clears it. */
    set(millis) {
      shown = new Date(millis);
      store();
      draw();
    },
  };
}

utcSwitch.checked = preference("utc") === "true";
onZoneChange(() => {
  savePreference("utc", isUtc());
  localize(document.body);
});
localize(document.body);
