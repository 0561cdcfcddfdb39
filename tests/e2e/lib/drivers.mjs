// Three browsers behind the same few functions, for what is tested or measured in all of them:
//
//     const page = await launch("firefox");
//     await page.goto(url);
//     await page.evaluate((n) => n + 1, 1);   // a function and its argument; the result is JSON
//     await page.click(x, y);                 // CSS pixels from the top left
//     await page.press("ArrowRight");
//     await page.close();
//
// Chromium is driven by playwright, Firefox by WebDriver BiDi, WebKit by WebDriver.

import { spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { launch as launchChromium } from "./browser.mjs";
import { poll } from "./poll.mjs";

const VIEWPORT = { width: 1280, height: 800 };

const DRIVERS = { chromium, firefox, webkit };

/** The names of the browsers. */
export const BROWSERS = Object.keys(DRIVERS);

/** Starts a browser with one empty page. */
export async function launch(name) {
  const page = await DRIVERS[name]();
  const url = () => page.evaluate(() => location.href);
  return { ...page, name, url, waitForTimeout: (time) => new Promise((over) => setTimeout(over, time)) };
}

async function chromium() {
  const browser = await launchChromium();
  const page = await browser.newPage({ viewport: VIEWPORT });
  return {
    goto: (url) => page.goto(url),
    evaluate: (code, given) => page.evaluate(code, given),
    click: (x, y) => page.mouse.click(x, y),
    press: (key) => page.keyboard.press(key),
    screenshot: () => page.screenshot(),
    close: () => browser.close(),
  };
}

/** Settings of Firefox: no first page, and no request except to this machine. */
const SETTINGS = {
  "browser.aboutwelcome.enabled": false,
  "browser.startup.page": 0,
  "datareporting.policy.dataSubmissionEnabled": false,
  "network.proxy.type": 1,
  "network.proxy.http": "127.0.0.1",
  "network.proxy.http_port": 9,
  "network.proxy.ssl": "127.0.0.1",
  "network.proxy.ssl_port": 9,
};

async function firefox() {
  const profile = mkdtempSync(join(tmpdir(), "firefox-"));
  const lines = Object.entries(SETTINGS).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`);
  writeFileSync(join(profile, "user.js"), lines.join(""));
  const options = ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0"];
  // As root, Firefox refuses to start if its home or session belongs to another user, as in a container on GitHub.
  const environment = { ...process.env, HOME: profile, XDG_RUNTIME_DIR: undefined, XAUTHORITY: undefined };
  const program = start(process.env.FIREFOX ?? "firefox", options, environment);
  const close = async () => {
    await program.end();
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    const [, address] = await program.says(/WebDriver BiDi listening on (ws:\S+)/);
    const send = await connect(`${address}/session`);
    await send("session.new", { capabilities: {} });
    const { contexts } = await send("browsingContext.getTree", {});
    const [{ context }] = contexts;
    await send("browsingContext.setViewport", { context, viewport: VIEWPORT });
    return {
      goto: (url) => send("browsingContext.navigate", { context, url, wait: "complete" }),
      evaluate: async (code, given) => {
        const { result, exceptionDetails } = await send("script.callFunction", {
          functionDeclaration: inJson(code),
          arguments: [{ type: "string", value: JSON.stringify(given ?? null) }],
          awaitPromise: true,
          target: { context },
        });
        if (exceptionDetails) throw new Error(exceptionDetails.text);
        return JSON.parse(result.value);
      },
      click: (x, y) => send("input.performActions", { context, actions: [clickAt(x, y)] }),
      press: (key) => send("input.performActions", { context, actions: [typed(key)] }),
      screenshot: async () => Buffer.from((await send("browsingContext.captureScreenshot", { context })).data, "base64"),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Returns a function that sends a command over a WebSocket and waits for its result. */
async function connect(address) {
  const socket = new WebSocket(address);
  await new Promise((open, failed) => {
    socket.addEventListener("open", open);
    socket.addEventListener("error", () => failed(new Error(`no connection to ${address}`)));
  });
  const waiting = new Map();
  socket.addEventListener("message", ({ data }) => {
    const { id, type, result, error, message } = JSON.parse(data);
    const { done, failed } = waiting.get(id) ?? {};
    waiting.delete(id);
    if (type === "success") done?.(result);
    else failed?.(new Error(`${error}: ${message}`));
  });
  let last = 0;
  return (method, params) =>
    new Promise((done, failed) => {
      last += 1;
      waiting.set(last, { done, failed });
      socket.send(JSON.stringify({ id: last, method, params }));
    });
}

async function webkit() {
  const port = await freePort();
  // The browser needs a screen. This one is in memory, and its number is free.
  const screen = start("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1400x1000x24"]);
  const programs = [screen];
  const close = async () => {
    for (const program of programs.toReversed()) await program.end();
  };
  try {
    const [display] = await screen.says(/\d+(?=\n)/);
    const environment = { ...process.env, DISPLAY: `:${display}`, GDK_BACKEND: "x11" };
    programs.push(start(process.env.WEBKIT ?? "WebKitWebDriver", [`--port=${port}`], environment));
    const request = async (method, path, body) => {
      const answer = await fetch(`http://127.0.0.1:${port}/session${path}`, { method, body: body && JSON.stringify(body) });
      const { value } = await answer.json();
      if (!answer.ok) throw new Error(`${value.error}: ${value.message}`);
      return value;
    };
    const { sessionId } = await retried(() => request("POST", "", { capabilities: {} }));
    const send = (path, body) => request("POST", `/${sessionId}${path}`, body);
    await send("/timeouts", { script: 120_000, pageLoad: 120_000 });
    await send("/window/rect", VIEWPORT);
    return {
      goto: (url) => send("/url", { url }),
      evaluate: async (code, given) => {
        const script = `const [given, done] = arguments;
          (${inJson(code)})(given).then((value) => done({ value }), (error) => done({ error: String(error) }));`;
        const { value, error } = await send("/execute/async", { script, args: [JSON.stringify(given ?? null)] });
        if (error) throw new Error(error);
        return JSON.parse(value);
      },
      click: (x, y) => send("/actions", { actions: [clickAt(x, y)] }),
      press: (key) => send("/actions", { actions: [typed(key)] }),
      screenshot: async () => Buffer.from(await request("GET", `/${sessionId}/screenshot`), "base64"),
      close: async () => {
        await request("DELETE", `/${sessionId}`).catch(() => {});
        await close();
      },
    };
  } catch (error) {
    await close();
    throw error;
  }
}

/** The source of a function whose argument and result are JSON. */
const inJson = (code) => `async (given) => JSON.stringify((await (${code})(JSON.parse(given))) ?? null)`;

/** A click in the words of WebDriver. */
const clickAt = (x, y) => ({
  type: "pointer",
  id: "mouse",
  parameters: { pointerType: "mouse" },
  actions: [
    { type: "pointerMove", x: Math.round(x), y: Math.round(y) },
    { type: "pointerDown", button: 0 },
    { type: "pointerUp", button: 0 },
  ],
});

/** The characters that WebDriver uses for keys without one. */
const KEYS = { Tab: "\uE004", Enter: "\uE007", Escape: "\uE00C", ArrowLeft: "\uE012", ArrowRight: "\uE014" };

const typed = (key) => {
  const value = KEYS[key] ?? key;
  return { type: "key", id: "keys", actions: [{ type: "keyDown", value }, { type: "keyUp", value }] };
};

/** Starts a program. `says` waits for a text in its output, and `end` ends it. */
function start(name, options, env = process.env) {
  const program = spawn(name, options, { env, stdio: ["ignore", "pipe", "pipe"] });
  let output = "";
  let look = () => {};
  let failed = null;
  const ended = new Promise((over) => {
    program.on("error", (error) => over((failed = error)));
    program.on("exit", (code) => over((failed = new Error(`${name} ended with ${code}: ${output.slice(-2_000)}`))));
  });
  ended.then(() => look());
  for (const stream of [program.stdout, program.stderr]) {
    stream.on("data", (text) => {
      output += text;
      look();
    });
  }
  return {
    says: (pattern) =>
      new Promise((found, missing) => {
        look = () => {
          const match = pattern.exec(output);
          if (match) found(match);
          else if (failed) missing(failed);
        };
        look();
      }),
    end: () => {
      program.kill();
      return ended;
    },
  };
}

async function freePort() {
  const server = createServer();
  await new Promise((ready) => server.listen(0, "127.0.0.1", ready));
  const { port } = server.address();
  await new Promise((closed) => server.close(closed));
  return port;
}

/** Repeats a request until the driver listens. */
function retried(request) {
  const ignoreRefusal = (error) => {
    if (error.cause?.code !== "ECONNREFUSED") throw error;
  };
  return poll("the driver listens", () => request().catch(ignoreRefusal));
}
