// Draws the figure of a query result with uPlot. Zooming dispatches a "zoom" event with the new range in milliseconds.
import { element } from "./dom.js";
import { formatDuration, formatTime, isUtc } from "./time.js";

const COLOURS = ["#3b82f6", "#e8830c", "#1fa463", "#9b6bf2", "#12a3b8", "#dd5aa5", "#a99400", "#7d8aa0", "#a9714b", "#6366f1"];
const PREFIXES = [[1e15, "P"], [1e12, "T"], [1e9, "G"], [1e6, "M"], [1e3, "k"]];
const MIN_ZOOM_PIXELS = 5;
const DAY = 864e5;

const theme = (name) => getComputedStyle(document.body).getPropertyValue(name);
const colour = (series, index) => (series.threshold ? theme("--critical") : COLOURS[index % COLOURS.length]);

function valueTick(value) {
  if (Math.abs(value) >= 1e18) return value.toExponential(2);
  const [factor, prefix] = PREFIXES.find(([size]) => Math.abs(value) >= size) ?? [1, ""];
  return Number((value / factor).toPrecision(6)) + prefix;
}

function timeTick(millis, interval) {
  const [date, time] = formatTime(new Date(millis)).split(" ");
  if (interval >= DAY || time === "00:00:00") return date;
  return interval < 60_000 ? time : time.slice(0, 5);
}

/** One column of times and one of values for each series. A missing sample is null, which leaves a gap. */
function columns({ start, end, step, series }) {
  const times = Array.from({ length: Math.floor((end - start) / step) + 1 }, (_, index) => start + index * step);
  return [times, ...series.map(({ points }) => {
    const values = times.map(() => null);
    for (const [time, value] of points) {
      const index = Math.round((time - start) / step);
      if (index in values) values[index] = value;
    }
    return values;
  })];
}

/** The samples without a neighbour, which a line would not show. */
function isolatedPoints(chart, series) {
  const values = chart.data[series];
  return [...values.keys()].filter((at) => values[at] !== null && values[at - 1] == null && values[at + 1] == null);
}

function drawFiringTime(chart, { fired, start, end }) {
  if (!(fired >= start && fired <= end)) return;
  const { ctx, bbox } = chart;
  const x = chart.valToPos(fired, "x", true);
  ctx.save();
  Object.assign(ctx, { fillStyle: theme("--critical"), textAlign: "right", textBaseline: "bottom" });
  ctx.fillRect(x, bbox.top, devicePixelRatio, bbox.height);
  ctx.fillText("fired", x, bbox.top);
  ctx.restore();
}

export class Plot {
  #figure;
  #data;
  #chart;
  #resizing;
  #legend;
  #time = element("p", { className: "meta" });

  constructor(figure) {
    this.#figure = figure;
    this.#data = JSON.parse(figure.dataset.plot);
    this.#legend = this.#data.series.map((series, index) => this.#legendEntry(series, index));
    const canvas = element("div", { className: "canvas" });
    figure.replaceChildren(canvas, this.#time, element("div", { className: "legend" }, ...this.#legend));

    const size = () => ({ width: canvas.clientWidth, height: canvas.clientHeight });
    this.#chart = new uPlot({ ...size(), ...this.#options() }, columns(this.#data), canvas);
    this.#chart.over.addEventListener("dblclick", () => this.#zoomOut());
    this.#resizing = new ResizeObserver(() => this.#chart.setSize(size()));
    this.#resizing.observe(canvas);
    this.#showValues(this.#chart);
    const hidden = new URLSearchParams(location.hash.slice(1)).getAll("hide");
    this.#data.series.forEach(({ name }, index) => hidden.includes(name) && this.#setShown(index, false));
  }

  destroy() {
    this.#resizing.disconnect();
    this.#chart.destroy();
  }

  #options() {
    const axis = { stroke: theme("--soft"), font: `12px ${theme("font-family")}`, grid: { stroke: theme("--line"), width: 1 }, ticks: { show: false } };
    return {
      ms: 1,
      tzDate: (millis) => (isUtc() ? uPlot.tzDate(new Date(millis), "Etc/UTC") : new Date(millis)),
      legend: { show: false },
      cursor: { y: false, drag: { setScale: false }, focus: { prox: 12 }, bind: { dblclick: () => null } },
      scales: { x: { range: [this.#data.start, this.#data.end] } },
      axes: [
        { ...axis, size: 28, space: 80, values: (_chart, ticks, _axis, _space, interval) => ticks.map((tick) => timeTick(tick, interval)) },
        { ...axis, size: 62, values: (_chart, ticks) => ticks.map(valueTick) },
      ],
      series: [{}, ...this.#data.series.map((series, index) => ({
        stroke: colour(series, index),
        width: 1.6,
        dash: series.threshold ? [7, 5] : undefined,
        points: { show: false, filter: isolatedPoints },
      }))],
      hooks: {
        draw: [(chart) => drawFiringTime(chart, this.#data)],
        setCursor: [(chart) => this.#showValues(chart)],
        setSelect: [(chart) => this.#zoomToSelection(chart)],
        setSeries: [(_chart, index, { focus }) => this.#legend.forEach((entry, at) => entry.classList.toggle("focused", Boolean(focus) && at + 1 === index))],
      },
    };
  }

  #legendEntry(series, index) {
    const swatch = element("span", { className: "swatch" });
    swatch.style.borderTop = `3px ${series.threshold ? "dashed" : "solid"} ${colour(series, index)}`;
    const title = "Click to show only this series, Ctrl-click to hide or show it";
    return element("button", { type: "button", title, ariaPressed: true, onclick: (event) => this.#toggle(index, event) },
      swatch, element("code", {}, series.name), element("span"));
  }

  #toggle(index, event) {
    const shown = this.#legend.map((entry) => entry.ariaPressed === "true");
    const isolated = shown.every((visible, at) => visible === (at === index));
    this.#legend.forEach((_, at) => {
      const show = event.ctrlKey || event.metaKey ? shown[at] !== (at === index) : isolated || at === index;
      this.#setShown(at, show);
    });
    // The address can be shared. A fragment does not count against the server's limit on its length.
    const hidden = this.#data.series.filter((_, at) => this.#legend[at].ariaPressed === "false").map(({ name }) => ["hide", name]);
    history.replaceState(history.state, "", Object.assign(new URL(location.href), { hash: new URLSearchParams(hidden) }));
  }

  #setShown(index, show) {
    this.#legend[index].ariaPressed = show;
    this.#chart.setSeries(index + 1, { show });
  }

  #showValues({ cursor: { idx }, data: [times, ...series] }) {
    this.#time.textContent = idx == null ? "Latest values" : formatTime(new Date(times[idx]));
    series.forEach((values, index) => {
      const at = idx ?? values.findLastIndex((each) => each !== null);
      const value = values[at];
      const age = idx == null && at < times.length - 1 ? ` (${formatDuration(this.#data.end - times[at])} before the end)` : "";
      this.#legend[index].lastChild.textContent = value == null ? "–" : (Number.isInteger(value) ? value : Number(value.toPrecision(12))) + age;
    });
  }

  #zoomToSelection(chart) {
    const { left, width } = chart.select;
    if (width >= MIN_ZOOM_PIXELS) this.#zoom(chart.posToVal(left, "x"), chart.posToVal(left + width, "x"));
  }

  #zoomOut() {
    const length = this.#data.end - this.#data.start;
    const end = Math.min(this.#data.end + length / 2, Math.max(Date.now(), this.#data.end));
    this.#zoom(end - 2 * length, end);
  }

  #zoom(start, end) {
    this.#figure.dispatchEvent(new CustomEvent("zoom", { bubbles: true, detail: { start, end } }));
  }
}
