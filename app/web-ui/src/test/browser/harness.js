// Starts a member and a browser.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { chromium } from "playwright-core";

/** Names below example.org lead to this machine, as after DNS rebinding. */
export const launchBrowser = () => chromium.launch({ executablePath: process.env.CHROMIUM, args: [
  "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync",
  "--no-proxy-server", "--host-resolver-rules=MAP *.example.org 127.0.0.1",
] });

/** Repeats a check until it no longer throws. */
export async function eventually(check, millis = 30_000) {
  for (const deadline = Date.now() + millis; ; await sleep(100)) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}

export async function listen(handler) {
  const server = createServer(handler).listen(0, "127.0.0.1").unref();
  await once(server, "listening");
  return { server, address: `127.0.0.1:${server.address().port}` };
}

/** Runs Tocsin until this script ends. TOCSIN_COMMAND has one argument on each line. */
function run(flags, folder, stopSignal) {
  const [command, ...args] = process.env.TOCSIN_COMMAND.split("\n");
  const log = openSync("member.log", "w");
  const child = spawn(command, [...args, ...flags], { cwd: folder, stdio: ["ignore", log, log] });
  child.unref();
  process.on("exit", () => child.kill(stopSignal));
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
  return child;
}

/** Runs the demo, and returns its URL. */
export function startDemo() {
  run(["demo"], ".", "SIGTERM");
  return eventually(() => /console +(http\S+)/.exec(readFileSync("member.log", "utf8"))[1], 300_000);
}

/** Runs a member in a temporary directory with these files. */
export async function startMember(files, flags, { prefix = "", headers = {} } = {}) {
  const folder = mkdtempSync(join(tmpdir(), "tocsin-browser-"));
  const write = (name, content) => writeFileSync(join(folder, name), JSON.stringify(content));
  Object.entries(files).forEach(([name, content]) => write(name, content));
  const { server, address } = await listen();
  await once(server.close(), "close");

  const url = `http://${address}${prefix}/`;
  const child = run(["--config.file=alertmanager.yml", "--storage.path=data", `--web.listen-address=${address}`, `--web.external-url=${url}`, ...flags], folder, "SIGKILL");
  process.on("exit", () => rmSync(folder, { recursive: true, maxRetries: 5 }));

  async function api(path, body) {
    const response = await fetch(url + path, { method: body ? "POST" : "GET", body: JSON.stringify(body), headers: { ...headers, "Content-Type": "application/json" } });
    const text = await response.text();
    if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`);
    return text && JSON.parse(text);
  }
  await eventually(() => child.exitCode ?? api("api/v2/status"), 300_000);
  if (child.exitCode !== null) throw new Error("The member exited; see app/web-ui/target/browser/member.log");
  return { url, api, write };
}
