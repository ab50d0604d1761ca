// The console's tasks in a real browser. A script error or a violation of the content security policy fails the test.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import axe from "axe-core";
import { alert, PASSWORD, startFixture } from "./fixture.js";
import { eventually, launchBrowser, listen, startMember } from "./harness.js";
import { startProvider } from "./provider.js";

const DESKTOP = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 844 };
const TOUCH = { viewport: PHONE, hasTouch: true, isMobile: true };
const [{ url, api }, browser] = await Promise.all([startFixture(), launchBrowser()]);
const wave = (await api("api/v2/alerts?filter=alertname=Wave"))[0].fingerprint;
const errors = [];
const admin = await login("admin");
let page;
after(() => browser.close());

async function login(username, options) {
  const opened = await browser.newPage({ viewport: DESKTOP, timezoneId: "Asia/Tokyo", httpCredentials: { username, password: PASSWORD }, ...options });
  opened.on("pageerror", (error) => errors.push(error.stack));
  opened.on("console", (message) => /Content Security Policy/.test(message.text()) && errors.push(message.text()));
  opened.on("dialog", (dialog) => dialog.accept());
  return opened;
}

function scenario(name, steps) {
  test(name, async () => {
    page = admin;
    await steps();
    assert.deepEqual(errors.splice(0), []);
  });
}

const open = (path) => page.goto(url + path);
const see = (selector, hasText) => page.locator(selector, { hasText }).first().waitFor();
const listed = (count) => see(".listing-head", `of ${count} alert`);
const press = (name) => page.getByRole("button", { name, exact: true }).first().click();
const loads = (action) => Promise.all([page.waitForEvent("load"), action]);
const submit = (name) => loads(press(name));
const group = (name) => page.getByLabel(`Select the group ${name}`, { exact: true });
const shownSilence = () => api(`api/v2/silence/${page.url().split("/").pop()}`);
const postSilence = async () => (await api("api/v2/silences", {
  matchers: [{ name: "a", value: "b", isRegex: false }], startsAt: new Date(), endsAt: "2100-01-01T09:00:00.123Z", createdBy: "ops", comment: "line one\nline two\n",
})).silenceID;

async function keys(...names) {
  for (const name of names) await page.keyboard.press(name);
}

async function tapWithoutScrolling(name) {
  const { x, y, width, height } = await page.getByRole("button", { name, exact: true }).boundingBox();
  assert.ok(y + height <= PHONE.height, `${name} is below the first screen`);
  await page.touchscreen.tap(x + width / 2, y + height / 2);
}

const warnsBeforeLeaving = () => page.evaluate("!dispatchEvent(new Event('beforeunload', { cancelable: true }))");

async function violations() {
  if (!(await page.evaluate("'axe' in window"))) await page.evaluate(axe.source);
  const result = await page.evaluate("axe.run({ resultTypes: ['violations'], preload: false }).then((all) => all.violations)");
  return result.filter(({ impact }) => ["serious", "critical"].includes(impact)).map(({ id, nodes }) => `${page.url()} ${id}: ${nodes[0].html} ${nodes[0].failureSummary}`);
}

scenario("the first screen shows at least 15 groups, most severe first, and every problem", async () => {
  await open("");
  for (const notice of ["Notifications to pager", "are failing: broken", "reload failed", "Cluster degraded"]) await see("#banner", notice);
  const visible = await page.$$eval(".group-row", (rows) => rows.filter((row) => row.getBoundingClientRect().bottom <= innerHeight).map((row) => row.innerText));
  assert.ok(visible.length >= 15);
  assert.match(visible[0], /DiskFull/);
});

scenario("a phone shows the first alert within 150 px, with a readable summary, and every problem one tap away", async () => {
  page = await login("admin", TOUCH);
  for (const path of ["?receiver=db", "?filter=DiskFull", ""]) {
    await open(path);
    await see("#banner .others", "more");
    const { y, height } = await page.locator("[data-row] .name").first().boundingBox();
    assert.ok(y + height <= 150, `${path}: the first alert's name ends at ${y + height} px`);
  }
  const summary = page.getByText("No space left on device");
  assert.ok((await summary.boundingBox()).width > 250);
  assert.ok(await summary.evaluate((text) => text.scrollWidth <= text.clientWidth && text.scrollHeight <= text.clientHeight));
  await page.tap("#show-filters");
  await listed(302);
  await loads(page.tap("#banner .others"));
  for (const notice of ["Notifications to pager", "Cluster degraded"]) await see("main", notice);
  await page.close();
});

scenario("a phone acknowledges in two taps, from the list and from an alert's page", async () => {
  page = await login("admin", TOUCH);
  const acknowledged = async () => (await api("api/tocsin/v1/acks")).length;
  for (const [path, button, alerts] of [["", "Ack the group DiskFull", 1], [`alerts/${wave}`, "Acknowledge…", 2]]) {
    await open(path);
    await tapWithoutScrolling(button);
    await see("#ack-fields");
    assert.equal(await page.locator("input:focus").count(), 0, "a keyboard would cover the form");
    await loads(tapWithoutScrolling("Acknowledge"));
    assert.equal(await acknowledged(), alerts);
  }
  await open("");
  await group("DiskFull").check();
  await group("Wave").check();
  await page.getByLabel("Ack the group Alert1", { exact: true }).tap();
  await see("#ack-fields h2", /^Acknowledge Alert1 \(10 alerts\)$/);
  await press("Cancel");
  await see("#selection", "2 alerts selected");
  await submit("Unacknowledge");
  assert.equal(await acknowledged(), 0);
  await page.close();
});

scenario("the menu has groups, which a phone opens all at once", async () => {
  await open("");
  assert.deepEqual(await page.locator(".bar nav :is(a, summary):visible").allInnerTexts(), ["Alerts", "Silences", "On call", "Investigate", "Configuration", "System"]);
  await page.click("summary >> text=System");
  await page.click("summary >> text=Configuration");
  assert.deepEqual(await page.locator("#menu a:visible").allInnerTexts(), ["Rules", "Routes", "Receivers", "Teams"]);
  await keys("Escape");
  assert.equal(await page.locator("#menu a:visible").count(), 0);

  page = await login("admin", TOUCH);
  await open("");
  await tapWithoutScrolling("Menu");
  await see("#menu a", "Status");
  assert.equal(await page.locator("#menu a:visible").count(), await page.locator("#menu a").count());
  assert.deepEqual(await violations(), []);
  await loads(page.tap("#menu a >> text=Cluster"));
  await see("h1", "Cluster");
  await page.close();
});

scenario("the noise report and the replay form use the zone in which times are shown", async () => {
  await page.goto(`${url}noise`, { waitUntil: "commit" });
  await see(".verdict", "06:00 Asia/Tokyo");
  await page.waitForLoadState();
  assert.equal(await page.inputValue("[name=timeZone]"), "Asia/Tokyo");
  await open("rules/replay");
  assert.equal(await page.inputValue("#zone"), "Asia/Tokyo");
  await open("noise?timeZone=Europe/Berlin");
  await see(".verdict", "06:00 Europe/Berlin");
});

scenario("the history folds routine events away until they are asked for", async () => {
  await open("history?filter=Wave");
  await see(".step .state", "received");
  assert.equal(await page.locator(".step .state", { hasText: /updated|held|claimed/ }).count(), 0);
  assert.doesNotMatch(await page.getAttribute("a[download]", "href"), /updated|held|claimed/);
  await loads(page.click("text=Show all events"));
  await see(".step .state", "claimed");
  assert.equal(await page.inputValue("#filter"), "Wave");
  await open("history?filter=host.1");
  await see(".meta code", 'instance="host.1"');
});

scenario("search takes names and text, and completes matchers", async () => {
  await open("");
  await page.fill("#filter", "Alert1");
  await listed(10);
  await page.fill("#filter", "space LEFT");
  await listed(1);
  await page.fill("#filter", "tea");
  await page.getByRole("option", { name: "team=" }).click();
  await see(".suggestions", 'team="web"');
  await keys("ArrowDown", "Enter");
  await listed(210);
});

scenario("label counts filter, any label regroups, and the URL holds the view", async () => {
  await open("");
  await page.click(".facet[title=db]");
  await listed(91);
  await page.selectOption("#group", "instance");
  await page.click('.name[title="host.1"]');
  await see(".group-body");
  await page.reload();
  await see(".group-body", "Show all 30 alerts");
  assert.equal(await page.inputValue("#filter"), 'team="db"');
  await page.goBack();
  await see(".name", "DiskFull");
});

scenario("Alertmanager's bookmarks keep their filter", async () => {
  await open("#/alerts?receiver=pager%7Cother");
  await listed(1);
  await open("#/alerts?silenced=true&active=false&filter=%7Balertname%3D%22Wave%22%7D");
  await see(".empty", "Nothing matches");
});

scenario("the keyboard acknowledges in bulk", async () => {
  await open("?filter=team%3Ddb");
  await keys("j", "x", "j", "x", "a");
  await page.keyboard.type("on it");
  await loads(keys("Enter"));
  await see(".group-row .acknowledged", "admin");
  await page.click(".counter.acknowledged");
  await listed(4);
  await keys("e");
  await see(".mute", "admin: on it");
  await page.check("#select-all");
  await submit("Unacknowledge");
  assert.deepEqual(await api("api/tocsin/v1/acks"), []);
});

scenario("bulk silences cover exactly what was shown or selected", async () => {
  await open("?filter=Alert7&receiver=db");
  await page.click("text=Silence these");
  await see("#preview", "Matches 3 of");
  await open("?receiver=web");
  await group("Alert8").check();
  await group("Alert9").check();
  await submit("Silence…");
  await page.fill("#comment", "maintenance");
  await submit("Silence");
  await open("?state=silenced");
  await listed(14);
});

scenario("live updates keep the scroll position and the selection, and report a lost connection", async () => {
  await open("");
  await group("Alert9").check();
  await page.evaluate("scrollTo(0, 300)");
  const before = await group("Alert9").boundingBox();
  await page.context().setOffline(true);
  await api("api/v2/alerts", [alert({ alertname: "Fresh", severity: "critical" })]);
  await see("#offline", "Connection lost");
  await page.context().setOffline(false);
  await see(".name", "Fresh");
  await page.locator("#offline").waitFor({ state: "hidden" });
  assert.ok(await group("Alert9").isChecked());
  assert.ok(Math.abs((await group("Alert9").boundingBox()).y - before.y) < 2);
});

scenario("the acknowledgement form keeps its alert when a refresh removes the row", async () => {
  await open("?filter=Fresh");
  await page.getByLabel("Ack the group Fresh", { exact: true }).click();
  await page.fill("#comment", "still mine");
  await page.route("**/?filter=Fresh", (route) => route.continue({ url: `${url}?filter=DiskFull` }), { times: 1 });
  await page.evaluate("dispatchEvent(new Event('online'))");
  await see(".name", "DiskFull");
  await submit("Acknowledge");
  await see("#notice", "Acknowledged Fresh");
  await group("Fresh").check();
  await submit("Unacknowledge");
  assert.deepEqual(await api("api/tocsin/v1/acks"), []);
});

scenario("a proxy's redirect or login page shows as an expired login", async () => {
  for (const reply of [{ status: 302, headers: { Location: "https://login.invalid/" } }, { status: 403, body: "Sign in" }]) {
    await open("");
    await page.route("**/*", (route) => (route.request().resourceType() === "fetch" ? route.fulfill(reply) : route.continue()));
    await page.evaluate("dispatchEvent(new Event('online'))");
    await see("#expired", "Your login has expired");
    assert.ok(await page.locator("#offline").isHidden());
    await page.unroute("**/*");
  }
});

scenario("a notification's link survives the provider's password form, also without the prefix's slash", async () => {
  const secret = "a secret of this test";
  const oidc = { issuer: await startProvider(), client_id: "tocsin", session_secret: secret, group_roles: { "/sre": "admin" } };
  const files = { "alertmanager.yml": { route: { receiver: "shop" }, receivers: [{ name: "shop" }] }, "web.yml": { oidc, bearer_tokens: { test: { token: secret } } } };
  const flags = ["--web.config.file=web.yml", "--cluster.listen-address="];
  const member = await startMember(files, flags, { prefix: "/am", headers: { Authorization: `Bearer ${secret}` } });
  page = await login("nobody", { httpCredentials: undefined });
  await page.goto(`${member.url}#/alerts?receiver=shop`, { waitUntil: "commit" });
  await press("Sign in");
  await page.waitForURL(`${member.url}?receiver=shop`);
  await see(".who", "ann (admin)");
  await page.goto(member.url.slice(0, -1));
  assert.equal(page.url(), member.url);
  await page.close();
});

scenario("silences take local times, presets and a one-click extension", async () => {
  await open("silences/new");
  await page.fill("#filter", 'alertname="Alert3"');
  await see("#preview", "Matches 10 of");
  await page.fill("#starts", "2099-01-01T09:00");
  await press("4h");
  assert.equal(await page.inputValue("#ends"), "2099-01-01T13:00");
  await page.fill("#ends", "2099-01-01T15:00");
  await page.fill("#comment", "one\ntwo");
  await submit("Silence");
  await submit("+1h");
  const { startsAt, endsAt, comment } = await shownSilence();
  assert.deepEqual([startsAt, endsAt, comment], ["2099-01-01T00:00:00.000Z", "2099-01-01T07:00:00.000Z", "one\ntwo"]);
  await see("time", "2099-01-01 16:00:00");
  await page.check("#utc");
  await page.reload();
  await see("time", "2099-01-01 07:00:00 UTC");
  await page.uncheck("#utc");
});

scenario("after s, the keyboard is at the first field that needs text", async () => {
  await open(`alerts/${wave}`);
  await loads(keys("s"));
  await see("#comment:focus");
  await keys("Tab");
  await see("button:focus", "Silence");
  await open("silences/new");
  await see("#filter:focus");
});

scenario("a rule's silence matches its alerts, and a phone shows that above the button", async () => {
  page = await login("admin", TOUCH);
  await open("rules");
  assert.equal(await page.getByText("Silence…").count(), 1);
  await loads(page.getByLabel("Silence Wave").tap());
  assert.match(await page.inputValue("#filter"), /alertname="Wave", ?severity="warning"}?$/);
  await see("#preview", "Matches 1 of");
  await page.fill("#filter", 'severity="warning"');
  await see("#preview .rest");
  const distance = (await page.locator("button.primary").boundingBox()).y - (await page.locator("#preview").boundingBox()).y;
  assert.ok(distance > 0 && distance < PHONE.height / 2, `the button is ${distance} px below the preview`);
  await page.close();
});

scenario("a recurring silence needs no YAML, even across midnight", async () => {
  await open("recurring-silences/new?filter=job%3Dbatch");
  await page.keyboard.type("nights");
  await page.getByLabel("Wed").uncheck();
  await page.fill("#from", "22:00");
  await page.fill("#comment", "batch jobs");
  await submit("Preview");
  await see("#preview li", /22:00:00.* to .*04:00:00/);
  await submit("Save");
  await see(".panel", "Mon, Tue, Thu, Fri from 22:00 to 04:00 on the next day (Asia/Tokyo)");
  await open("recurring-silences/nights/edit");
  assert.equal(await page.inputValue("#from"), "22:00");
  await page.click("text=Another schedule");
  await page.fill("#schedule", "months: [may]");
  assert.ok(await page.isDisabled("#from"));
  await submit("Save");
  await see("pre", "months");
  await page.getByText("Delete…").click();
  await submit("Delete");
});

scenario("the on-call timeline has people, gaps and overrides in the selected zone", async () => {
  await open("on-call");
  await see("#personal li", /09:00 to .* 03:00/);
  await see("#heartbeats", "Never pinged");
  await see("#chains li", "+5m");
  await see(".keys", "ben");
  const colours = await page.$$eval(".week .rotation", (bars) => bars.map((bar) => getComputedStyle(bar).backgroundColor));
  assert.equal(new Set(colours).size, 2);
  const hourOfGap = () => page.$eval(".week:nth-child(2) .gap", (gap) => Math.round((7 * 24 * gap.offsetLeft) / gap.parentElement.offsetWidth));
  assert.equal(await hourOfGap(), 3);
  await page.check("#utc");
  assert.equal(await hourOfGap(), 18);
  await see("#personal li", /00:00 to .* 18:00/);
  await page.uncheck("#utc");

  const day = new Date(Date.now() + 3 * 864e5).toISOString().slice(0, 10);
  await page.click("text=New override");
  await page.fill("#add", "anna");
  await page.fill("#startsAt", `${day}T04:00`);
  await page.fill("#endsAt", `${day}T08:00`);
  await submit("Save");
  await see(".problem", "unknown person");
  await page.fill("#add", "ana");
  await submit("Save");
  await page.click(".week .override");
  await see(".picked", /^ana \(override\): .* 04:00 to .* 08:00$/);
});

scenario("a page that its receiver refuses is shown as not delivered", async () => {
  page = await login("admin", TOUCH);
  await open("respond");
  await page.selectOption("#receiver", "pager");
  await page.fill("#question", "Is it up?");
  await submit("Page");
  await see("#live .panel", /not delivered pager.webhook.*500/);
  assert.deepEqual(await violations(), []);
  const [{ fingerprint }] = await api("api/v2/alerts?filter=alertname=TocsinPage");
  await open(`alerts/${fingerprint}`);
  await press("Acknowledge…");
  await submit("Acknowledge");
  await page.close();
});

scenario("a user who is no person picks a name once", async () => {
  page = await login("viewer");
  await open("on-call");
  await page.getByLabel("Person").selectOption("ben");
  await submit("Show");
  await page.goto(`${url}on-call`, { waitUntil: "commit" });
  await see("#personal:has(li)", "Shifts of ben");
  await page.close();
});

scenario("the status page has tocsin.yml without its secrets", async () => {
  await open("status");
  await see("pre", "timeout: 1d token: <secret>");
});

scenario("the silence list expires a silence and stays on the list", async () => {
  const id = await postSilence();
  await open("silences?search=ops");
  await loads(page.locator(`#s${id}`).getByRole("button", { name: "Expire" }).click());
  assert.equal(page.url(), `${url}silences?search=ops`);
  assert.equal((await api(`api/v2/silence/${id}`)).status.state, "expired");
});

scenario("saving a silence unchanged keeps every field", async () => {
  const before = await api(`api/v2/silence/${await postSilence()}`);
  await open(`silences/${before.id}/edit`);
  await submit("Save");
  assert.deepEqual({ ...(await shownSilence()), updatedAt: before.updatedAt }, before);
});

scenario("a double tap on a slow phone extends a silence once, and its row stays in place", async () => {
  const id = await postSilence();
  page = await login("admin", TOUCH);
  await open("silences");
  const button = page.locator(`#s${id}`).getByRole("button", { name: "+1d" });
  await button.scrollIntoViewIfNeeded();
  const before = await button.boundingBox();
  await page.route("**/extend*", async (route) => {
    // The first copy acts, and its response is lost.
    await route.fetch({ maxRedirects: 0 });
    await route.continue();
  });
  await loads(button.tap());
  await see("#notice", 'Extended the silence of a="b"');
  assert.equal((await api(`api/v2/silence/${id}`)).endsAt, "2100-01-02T09:00:00.123Z");
  assert.deepEqual(await button.boundingBox(), before);
  assert.deepEqual(await violations(), []);
  await page.reload();
  assert.equal(await page.locator("#notice").count(), 0);
  await page.close();
});

scenario("an open form undoes no extension by a colleague, and keeps the draft", async () => {
  const id = await postSilence();
  page = await login("admin", TOUCH);
  await open(`silences/${id}/edit`);
  await page.fill("#comment", "the ticket is OPS-12");
  await admin.goto(`${url}silences/${id}`);
  await Promise.all([admin.waitForEvent("load"), admin.getByRole("button", { name: "+4h" }).click()]);
  await submit("Save");
  await see("#conflict", "admin changed this");
  await submit("Save");
  const { endsAt, comment } = await shownSilence();
  assert.deepEqual([endsAt, comment], ["2100-01-01T13:00:00.123Z", "the ticket is OPS-12"]);
  await page.close();
});

scenario("a draft survives a lost connection and a request that fails", async () => {
  page = await login("admin", TOUCH);
  await open("notebooks/new");
  await page.getByLabel("Title").fill("Kept draft");
  await press("Add text");
  await page.locator(".cell textarea").last().fill("what we know");
  await page.context().setOffline(true);
  await press("Save");
  await see(".unsent", "Nothing was sent");
  assert.ok(await warnsBeforeLeaving());
  await page.context().setOffline(false);
  await page.locator("#offline").waitFor({ state: "hidden" });
  await page.route("**/notebooks/*-*", (route) => route.fulfill({ status: 502, body: "Bad gateway" }), { times: 1 });
  await submit("Save");
  await page.goBack();
  await see("main", "your draft was kept");
  assert.equal(await page.locator(".cell textarea").last().inputValue(), "what we know");
  await submit("Save");
  await see("#notice", "Saved the notebook Kept draft");
  await press("Delete…");
  await submit("Delete");
  await page.close();
});

scenario("the rule editor graphs the text as it is, and keeps what was typed after a check", async () => {
  const yaml = (value) => `name: draft\nrules:\n  - record: draft\n    expr: label_replace(vector(1), "from", "${value}", "", "")\n`;
  const member = await startMember({ "alertmanager.yml": { route: { receiver: "a" }, receivers: [{ name: "a" }] } }, ["--web.enable-config-api", "--cluster.listen-address="]);
  page = await login("nobody", { httpCredentials: undefined });
  await page.goto(`${member.url}rule-groups/edit?namespace=shop`);
  await page.fill("#text", yaml("first"));
  await submit("Graph");
  await see("#result .legend", "first");

  await page.fill("#text", yaml("second"));
  await page.route("**/rule-groups/edit", (route) => route.fulfill({ status: 502, body: "Bad gateway" }), { times: 1 });
  await submit("Save");
  // Without its cache, a browser sends the earlier form again only when asked to.
  await page.goBack().catch(() => eventually(() => page.reload()));
  await eventually(async () => assert.equal(await page.inputValue("#text"), yaml("second")));
  assert.ok(await warnsBeforeLeaving());
  await page.close();
});

scenario("the query page completes, lints, remembers, explores and reads remote storage", async () => {
  await open("query");
  await page.locator(".cm-content").pressSequentially("shop_o");
  await page.click(".cm-completionLabel >> text=shop_orders");
  await keys("Enter");
  await see(".result", "north");
  await page.fill(".cm-content", "rate(up)");
  await see(".cm-lintRange-error");
  await keys("Control+a", "Delete");
  await press("Metrics");
  await page.fill("#explorer input", "orders");
  await page.click("#explorer summary");
  await press("north");
  await see(".cm-content", 'shop_orders{region="north"}');
  await press("History");
  await press("shop_orders");
  await page.selectOption("[name=storage]", "remote");
  await see(".result", "afar");
  assert.match(page.url(), /g0.expr=shop_orders&.*storage=remote/);
});

scenario("a rule links to its graph, which zooms", async () => {
  await open("rules");
  await loads(page.click(".rule pre a"));
  await see(".cm-line span", "sin");
  await page.locator(".legend button").first().click({ modifiers: ["Control"] });
  const plot = page.locator(".u-over");
  await plot.hover({ position: { x: 100, y: 50 } });
  await page.mouse.down();
  await plot.hover({ position: { x: 400, y: 50 } });
  await page.mouse.up();
  await eventually(() => assert.match(page.url(), /range_input=1\dm.*end_input=/));
  assert.match(page.url(), /#hide=/);
});

scenario("an alert shows its threshold and opens a notebook, which detects concurrent edits", async () => {
  await open(`alerts/${wave}`);
  await see(".legend", "Threshold: 3");
  await see("[data-embed]", "pager");
  await see('.summary:has(a[href="https://example.org/runbook"])', "<b>See</b>");
  await loads(keys("i"));
  await see(".legend code", /^vector\(time/);
  await press("Add text");
  await page.keyboard.insertText("**cause** <i>x</i>");
  await submit("Save");
  await see(".markdown:has(strong)", "cause <i>x</i>");

  page = await login("admin");
  await page.goto(admin.url());
  await page.fill("[name=title]", "theirs");
  await submit("Save");
  await page.close();
  page = admin;
  await page.fill("[name=title]", "mine");
  await submit("Save");
  await see(".conflict", "theirs");
  await submit("Save");
  await see("h1", "mine");
  await press("Delete…");
  await submit("Delete");
  await see(".empty", "No notebooks");
});

scenario("a viewer can filter, query and investigate, even without the editor, but is offered no change", async () => {
  page = await login("viewer");
  await page.route("**/editor.js*", (route) => route.abort());
  for (const [path, content] of [["?filter=Wave", ".alert-row"], [`silences/${await postSilence()}`, ".facts"], [`alerts/${wave}`, "canvas"], [`notebooks/new?alert=${wave}`, "canvas"]]) {
    await open(path);
    await see(content);
    assert.equal(await page.locator("[form=bulk]:visible").count(), 0);
    assert.equal(await page.locator(":is(button, .button):visible", { hasText: /Acknowledge|Silence|Save|Expire|\+1h/ }).count(), 0);
  }
  await open("query");
  await page.fill("#expr", "shop_orders");
  await keys("Enter");
  await see(".result", "north");
  await page.close();
});

scenario("an alert's page marks the deciding stage, and folds the details", async () => {
  await open(`alerts/${wave}`);
  await see(".stages [aria-current]", "Notification");
  assert.equal(await page.locator(".why :is(.facts, .timeline):visible").count(), 0);
  await page.getByText("What each stage decided").click();
  await see(".why .facts", "It takes the route");
});

scenario("axe-core finds no serious violation, and no page is wider than the screen", async () => {
  await open("status");
  const sections = await page.$$eval(".bar nav a", (links) => links.slice(1).map((link) => link.href));
  const details = ["?filter=alertname%3D~%22Wave|DiskFull|Alert8%22&open=all", `alerts/${wave}`, `alerts/${wave}/why`, `silences/${await postSilence()}`,
    "silences/new?filter=Wave", `notebooks/new?alert=${wave}`, "rules/ledger", "rules/replay", "receiver?name=pager", "recurring-silences/new", "banner",
    "manual/guides/switch-systemd.html"];
  const found = [];
  for (const address of [...sections, ...details.map((path) => url + path)]) {
    // The unfiltered history repeats one kind of row hundreds of times, which only makes the check slow.
    await page.goto(address.replace(/history$/, "history?filter=Wave").replace(/noise$/, "noise?timeZone=Asia/Tokyo"));
    await page.waitForFunction(() => !document.querySelector("[aria-busy=true], [data-embed]:empty"));
    for (const [viewport, colorScheme] of [[PHONE, "dark"], [DESKTOP, "light"]]) {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme });
      found.push(...(await violations()));
      if (await page.evaluate("document.documentElement.scrollWidth > innerWidth")) found.push(`${address} is wider than ${viewport.width} px`);
    }
  }
  assert.deepEqual(found, []);
});

scenario("both kinds of mail are previewed, and fit a phone", async () => {
  page = await login("admin", { viewport: PHONE });
  await open("receiver?name=mail");
  await page.getByLabel("Alerts to preview").selectOption("example");
  await submit("Show");
  for (const index of [0, 1]) {
    const mail = page.locator("iframe").nth(index).contentFrame().locator("html");
    assert.match(await mail.innerText(), /The data volume of db1/);
    assert.ok(await mail.evaluate((root) => root.scrollWidth <= root.clientWidth));
  }
  await page.close();
});

scenario("the manual is searched, and its links lead to their sections without a request to another site", async () => {
  page = await login("admin");
  const requested = new Set();
  page.on("request", (request) => requested.add(new URL(request.url()).origin));
  page.on("response", (response) => response.status() >= 400 && response.url().includes("/manual/") && errors.push(response.url()));
  await open("manual");
  await loads(page.getByRole("link", { name: "overview" }).click());
  assert.ok(await page.$eval("main img", (image) => image.naturalWidth > 0));

  const field = page.getByRole("searchbox");
  for (const [query, row] of [["--storage.path", "Data directory"], ["global.resolve_timeout", "How long an alert"]]) {
    await field.fill(query);
    await loads(field.press("Enter"));
    await loads(page.locator("#results a").first().click());
    await see("tr:target", row);
  }
  await field.fill("TocsinPeerLost");
  await loads(field.press("Enter"));
  await loads(page.locator("#results a").first().click());
  await see(":target", "TocsinPeerLost");
  await loads(page.getByRole("link", { name: "find out why it is unreachable" }).click());
  await see(":target", "A peer runs but is unreachable");

  await open("manual/search.html");
  for (const [query, expected] of [["--web.cors.origin", "Cross-site requests"], ["How do I switch with systemd?", "Switch on a systemd host"],
    ["page did not arrive", "A page did not arrive"], ["MemoryDenyWrite", "Install Tocsin"], ["keycloak", "Keycloak"],
    ["rotate secret", "Rotating the secret"], ["why was I not paged", "A page did not arrive"],
    ["--web.cors.origin=x", "Cross-site requests"], ["how much memory", "Capacity"], ["holiday", "Overrides"], ["follow the sun", "Opsgenie"]]) {
    await field.fill(query);
    const best = (await page.locator("#results a").allInnerTexts()).slice(0, 3);
    assert.ok(best.some((title) => title.includes(expected)), `${query}: ${best}`);
  }
  assert.deepEqual(await violations(), []);
  await open(`manual/search.html?q=${encodeURIComponent("<img src=x> ([*")}`);
  await see("#count", 'No section contains "<img src=x> ([*"');
  await field.fill("<hidden>");
  await see("#results mark", "<hidden>");
  assert.deepEqual([...requested], [new URL(url).origin]);
  await page.close();
});

scenario("problems and runbooks link into the manual", async () => {
  await open("banner");
  await loads(page.locator(".panel", { hasText: "Notifications to pager" }).getByRole("link", { name: "manual" }).first().click());
  await see(":target", "TocsinReceiverFailing");
  await open("runbooks#tocsinmemberdown");
  await see(":target", "TocsinMemberDown");
  await loads(page.locator("main a[href*='#']").first().click());
  await see("header", "manual");
  await see(":target");
});

test("without a login, another site gets nothing, from its own origin or by DNS rebinding", async () => {
  const member = await startMember({ "alertmanager.yml": { route: { receiver: "a" }, receivers: [{ name: "a" }] } }, ["--cluster.listen-address="]);
  const site = await listen((_, response) => response.end("news"));
  const visitor = await browser.newPage();
  const attempt = (base) => visitor.evaluate(async (base) => {
    const status = (path, options) => fetch(base + path, options).then((response) => response.status, () => "blocked");
    const silence = { matchers: [{ name: "a", value: "b", isRegex: false }], startsAt: new Date(), endsAt: "2100-01-01T00:00:00Z", createdBy: "a", comment: "a" };
    return [
      await status("api/v2/alerts"),
      await status("api/v1/query?query=1", { referrerPolicy: "no-referrer", headers: { "User-Agent": "Prometheus", "Accept-Language": "" } }),
      await status("api/v2/silences", { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(silence) }),
    ];
  }, base);

  await visitor.goto(`http://${site.address.replace("127.0.0.1", "news.example.org")}/`);
  assert.deepEqual(await attempt(member.url), ["blocked", "blocked", "blocked"]);

  // The health check is served under any name, so it stands for the page that was loaded before the name changed.
  const rebound = member.url.replace("127.0.0.1", "news.example.org");
  await visitor.goto(`${rebound}-/healthy`);
  assert.deepEqual(await attempt(rebound), [403, 403, 403]);
  assert.match(await (await visitor.goto(rebound)).text(), /--web.external-url/);
  assert.deepEqual(await member.api("api/v2/silences"), []);

  await visitor.goto(`${member.url}-/healthy`);
  assert.deepEqual(await attempt(member.url), [200, 200, 200]);
  await visitor.close();
});
