// Uses the client that tools/api-client has generated. The member's address comes from its description.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { AlertmanagerApi, Configuration } = require("./compiled");

test("a silence is created, read and expired", async () => {
  const api = new AlertmanagerApi(new Configuration({ accessToken: process.env.TOCSIN_TOKEN }));
  const matchers = [{ name: "alertname", value: "GeneratedClient", isRegex: false, isEqual: true }];
  const endsAt = new Date(Date.now() + 36e5);

  const { silenceID: id } = await api.postApiV2Silences({ postedSilence: { matchers, startsAt: new Date(), endsAt, createdBy: "ci", comment: "A test" } });
  const silence = await api.getApiV2SilenceId({ id });
  assert.deepEqual([silence.matchers, silence.endsAt, silence.status.state], [matchers, endsAt, "active"]);

  await api.deleteApiV2SilenceId({ id });
  assert.equal((await api.getApiV2SilenceId({ id })).status.state, "expired");
});
