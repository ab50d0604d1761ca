// A member under a route prefix, with 302 alerts and one of each problem that the banner reports.
import assert from "node:assert/strict";
import { eventually, listen, startMember } from "./harness.js";

export const PASSWORD = "secret";
const PASSWORD_HASH = "$2b$04$JnBZ3gsZf/soWEGh9QT6seOW2tHkOzgYarC4qxdLtLKoMYjJMbbhm";

export const alert = (labels, annotations) => ({ labels, annotations, startsAt: new Date(), endsAt: new Date(Date.now() + 36e5) });

/** The user `admin` is Ana. She and Ben alternate daily, and nobody is on call from 18:00 to 24:00 UTC. */
const ON_CALL = {
  on_call: {
    people: { ana: { aliases: ["admin"], notify: [{ receiver: "pager" }] }, ben: { notify: [{ receiver: "pager" }] } },
    schedules: { database: { fallback: "pager", notices: { problems: false }, rotations: [
      { people: ["ana", "ben"], start: "2020-01-01T00:00", length: "1d", time_intervals: [{ times: [{ start_time: "00:00", end_time: "18:00" }] }] },
    ] } },
    heartbeats: { backup: { timeout: "1d", token: "heartbeat-0123456789" } },
  },
  outbox: { receivers: { duty: { escalations: [{ schedule: "database", after: "5m" }] } } },
};

/** A remote storage with one series. Everything else fails, so it is also a broken receiver and an unreachable peer. */
function remote(request, response) {
  response.writeHead(request.url === "/api/v1/query" ? 200 : 500, { "Content-Type": "application/json" });
  response.end(JSON.stringify({ status: "success", data: { resultType: "vector", result: [{ metric: { from: "afar" }, value: [1, "42"] }] } }));
}

export async function startFixture() {
  const { address } = await listen(remote);
  const member = await startMember({
    "alertmanager.yml": {
      route: { receiver: "web", group_by: ["alertname"], group_wait: "0s", routes: [{ matchers: ["team=db"], receiver: "db" }, { matchers: ["alertname=Wave"], receiver: "pager" }] },
      receivers: [{ name: "web" }, { name: "db" }, { name: "duty" }, { name: "pager", webhook_configs: [{ url: `http://${address}/hook` }] },
        { name: "mail", email_configs: ["alertmanager", "tocsin"].map((layout) => ({ layout, to: "a@example.org", from: "b@example.org", smarthost: address })) }],
    },
    "rules.yml": { groups: [{ name: "g", interval: "2s", rules: [
      { alert: "Wave", expr: "sin(vector(time() / 200)) + 5 > 3", labels: { severity: "warning", size: "{{ len $labels }}" }, annotations: { summary: "<b>See</b> https://example.org/runbook." } },
      { record: "broken", expr: 'label_replace(vector(1), "a", "", "a", "(")' },
      { record: "shop_orders", expr: "vector(7)", labels: { region: "north" } },
    ] }] },
    "tocsin.yml": { ...ON_CALL, rule_files: ["rules.yml"], storages: [{ name: "remote", query: { urls: [`http://${address}`] } }] },
    "web.yml": { basic_auth_users: { admin: PASSWORD_HASH, viewer: PASSWORD_HASH }, roles: { admin: "admin" } },
  }, ["--tocsin.config=tocsin.yml", "--web.config.file=web.yml", "--cluster.listen-address=127.0.0.1:0", `--cluster.peer=${address}`, "--cluster.settle-timeout=1s"],
  { prefix: "/bell", headers: { Authorization: `Basic ${btoa(`admin:${PASSWORD}`)}` } });

  await member.api("api/v2/alerts", [
    alert({ alertname: "DiskFull", severity: "critical", team: "db" }, { summary: "No space left on device" }),
    ...Array.from({ length: 300 }, (_, i) =>
      alert({ alertname: `Alert${Math.floor(i / 10)}`, severity: "warning", team: i % 10 < 3 ? "db" : "web", instance: `host.${i % 10}` })),
  ]);
  await eventually(async () => assert.equal((await member.api("api/v2/alerts/groups")).flatMap((group) => group.alerts).length, 302), 90_000);
  member.write("alertmanager.yml", "invalid");
  await assert.rejects(member.api("-/reload", {}));
  return member;
}
