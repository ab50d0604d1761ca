// Draws each schedule's list of shifts as weeks in the selected time zone, and remembers whose shifts to show.
import { all, element, on, one, preference, savePreference } from "./dom.js";
import { dateParts, midnight, onZoneChange, timePicker } from "./time.js";

/** Hues that are this far apart stay distinct for any number of people. */
const GOLDEN_ANGLE = 137.5;
const FIRST_HUE = 255;

function bar({ kind, colour }, ...children) {
  const drawn = element("span", { className: `period ${kind}` }, ...children);
  drawn.style.setProperty("--hue", FIRST_HUE + colour * GOLDEN_ANGLE);
  return drawn;
}

/** Days can have 23 or 25 hours, so everything is placed by its time. */
function drawWeek(periods, now, week) {
  const days = Array.from({ length: 8 }, (_, day) => midnight(now, 7 * week + day));
  const [start, end] = [days[0], days[7]];
  const place = (child, from, to) => {
    child.style.marginLeft = `${(100 * (from - start)) / (end - start)}%`;
    child.style.width = `${(100 * (to - from)) / (end - start)}%`;
    return child;
  };
  const row = element("div", { className: "week" });
  days.slice(0, 7).forEach((from, index) => {
    const { weekday, day, month } = dateParts(from);
    const className = ["Sat", "Sun"].includes(weekday) ? "day weekend" : "day";
    row.append(place(element("span", { className }, `${weekday} ${day}`, element("span", { className: "month" }, ` ${month}`)), from, days[index + 1]));
  });
  // People who are on call together get a lane each.
  const laneEnds = [];
  for (const period of periods.filter(({ from, to }) => from < end && to > start)) {
    const lane = [...laneEnds, 0].findIndex((until) => until <= period.from);
    laneEnds[lane] = period.to;
    const drawn = bar(period, element("b", {}, period.person || "gap"));
    drawn.title = period.text;
    drawn.style.gridRow = lane + 2;
    row.append(place(drawn, Math.max(period.from, start), Math.min(period.to, end)));
  }
  if (week === 0) row.append(place(element("span", { className: "now", title: "Now" }), now, now));
  return row;
}

function drawKeys(periods) {
  const key = (period, text) => element("span", {}, bar(period), text);
  const people = new Map(periods.filter(({ person }) => person).map(({ person, colour }) => [person, colour]));
  const kinds = ["override", "gap"].filter((kind) => periods.some((period) => period.kind === kind));
  return element("p", { className: "keys" },
    ...[...people].map(([person, colour]) => key({ kind: "", colour }, person)),
    ...kinds.map((kind) => key({ kind, colour: 0 }, kind)));
}

function draw() {
  for (const schedule of all(".schedule")) {
    const chart = one(".weeks", schedule);
    const periods = all("[data-kind]", schedule).map(({ dataset, textContent }) =>
      ({ ...dataset, from: Date.parse(dataset.from), to: Date.parse(dataset.to), text: textContent.replace(/ Hand over$/, "") }));
    const weeks = Array.from({ length: chart.dataset.weeks }, (_, week) => drawWeek(periods, Date.parse(chart.dataset.now), week));
    chart.replaceChildren(...weeks, drawKeys(periods));
    one(".picked", schedule).textContent = "";
  }
}

/** For users whose login names no person. */
function rememberPerson(select) {
  select.form.addEventListener("submit", () => savePreference("person", select.value));
  const person = preference("person");
  const url = new URL(location.href);
  if (!person || select.value || url.searchParams.has("person") || ![...select.options].some(({ value }) => value === person)) return;
  url.searchParams.set("person", person);
  location.replace(url);
}

draw();
onZoneChange(draw);
all("#personal select").forEach(rememberPerson);
all("#startsAt, #endsAt, #awayFrom, #awayTo").forEach((field) => timePicker(field, () => {}, 60));

// A touch screen has no tooltips.
on("click", ".week .period", (period) => (one(".picked", period.closest(".schedule")).textContent = period.title));
