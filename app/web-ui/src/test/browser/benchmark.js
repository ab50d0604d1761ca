// Measures, in the browser, how long the alert list takes to load and to filter with 100,000 alerts in 1,000 groups.
import { setTimeout as sleep } from "node:timers/promises";
import { alert } from "./fixture.js";
import { launchBrowser, startMember } from "./harness.js";

const ALERTS = 100_000;
const BATCH = 1_000;
const ROUNDS = 10;
const FILTERS = ["Alert7", 'severity="warning"', 'instance=~"host-1.*5"', "latency", "host-4711"];

const { url, api } = await startMember(
  { "alertmanager.yml": { route: { receiver: "none", group_by: ["alertname", "cluster"] }, receivers: [{ name: "none" }] } },
  ["--cluster.listen-address="]);
const numbered = (i) => alert(
  { alertname: `Alert${i % 200}`, cluster: `c${Math.floor(i / 200) % 5}`, severity: i % 10 ? "warning" : "critical", team: `t${i % 20}`, job: "node", instance: `host-${i}` },
  { summary: `Request latency on host-${i} is above its objective` });
for (let first = 0; first < ALERTS; first += BATCH) await api("api/v2/alerts", Array.from({ length: BATCH }, (_, i) => numbered(first + i)));

const browser = await launchBrowser();
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
const samples = {};
const record = (name, millis) => (samples[name] ??= []).push(Math.round(millis));

/** From the start of navigation until the scripts have run and a frame is painted. */
async function load(name) {
  await page.goto(url);
  record(name, await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(() => done(performance.now()))))));
  await page.getByText(`of ${ALERTS} alerts`).waitFor();
}

/** From submitting the search until its result is painted. */
const filter = (text) => page.evaluate((value) => new Promise((done) => {
  const start = performance.now();
  document.querySelector("#live").addEventListener("updated", () => requestAnimationFrame(() => setTimeout(() => done(performance.now() - start))), { once: true });
  document.querySelector("#filter").value = value;
  document.querySelector("#search").requestSubmit();
}), text);

await load("first load after start");
for (let round = 0; round < ROUNDS; round++) {
  await load("load");
  for (const text of FILTERS) record(`filter ${text}`, await filter(text));
}
await page.goto("about:blank");
await sleep(16_000);
await load("load after the server's cache expired");
await browser.close();

for (const [name, times] of Object.entries(samples)) {
  times.sort((a, b) => a - b);
  console.log(`${name.padEnd(40)} median ${times[times.length >> 1]} ms, max ${times.at(-1)} ms, n=${times.length}`);
}
