// A member with a schedule, a cover, a gap and a heartbeat, for the manual's picture.
import { listen, startMember } from "./harness.js";

const PEOPLE = ["ana", "ben", "cleo"];
const morning = (days) => new Date(new Date().setUTCHours(24 * days + 9, 0, 0, 0)).toISOString();

/** Returns the URL of Ana's view. */
export async function startRota() {
  const { address } = await listen((_, response) => response.end());
  const receiver = (name) => ({ name, webhook_configs: [{ url: `http://${address}/` }] });
  const { url, api } = await startMember({
    "alertmanager.yml": {
      route: { receiver: "database-pager" },
      receivers: [{ name: "database-pager" }, receiver("database-lead"), ...PEOPLE.map((name) => receiver(`${name}-push`))],
    },
    "tocsin.yml": {
      on_call: {
        people: Object.fromEntries(PEOPLE.map((name) => [name, { notify: [{ receiver: `${name}-push` }] }])),
        schedules: { database: { fallback: "database-lead", rotations: [{ people: PEOPLE, start: morning(-4).slice(0, 16), length: "1w" }] } },
        heartbeats: { "nightly-backup": { timeout: "25h" } },
      },
      outbox: { receivers: { "database-pager": { escalations: [
        { schedule: "database", after: "0s" }, { schedule: "database", next: true, after: "15m" }, { receiver: "database-lead", after: "30m", every: "10m" },
      ] } } },
    },
  }, ["--tocsin.config=tocsin.yml", "--cluster.listen-address="]);
  await api("api/tocsin/v1/heartbeats/nightly-backup/ping");
  await api("api/tocsin/v1/schedules/database/overrides", { add: "cleo", remove: "ben", startsAt: morning(4), endsAt: morning(6), comment: "Conference" });
  await api("api/tocsin/v1/schedules/database/overrides", { remove: "cleo", startsAt: morning(15), endsAt: morning(16) });
  return `${url}on-call?person=ana`;
}
