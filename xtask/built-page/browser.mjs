// Opens a built page in Chromium, and collects its problems: errors on the console, uncaught exceptions, and requests
// to other hosts. The release records its stills and pictures in such pages, and the browser tests build on them.

import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { chromium } from "playwright-core";

/**
 * @typedef {import("playwright-core").Browser} Browser
 * @typedef {import("playwright-core").Page} Page
 * @typedef {import("./server.mjs").Server} Server
 * @typedef {{ page: Page, context: import("playwright-core").BrowserContext }} Tab
 * @typedef {{ page: Page, tab: Tab, problems: () => Promise<string[]>, close: () => Promise<void> }} Opened
 *
 * @typedef {object} Options
 * @property {{ width: number, height: number }} [viewport]
 * @property {"light" | "dark"} [colorScheme]
 * @property {"reduce" | "no-preference"} [reducedMotion]
 * @property {string} [path] below the server's prefix
 * @property {string} [query]
 * @property {string} [hash]
 * @property {string} [url] a whole URL, instead of these three parts
 * @property {string | null} [wait] the selector of an element that appears when the page is ready
 * @property {"load" | "domcontentloaded"} [waitUntil] the event that ends the navigation
 * @property {RegExp | null} [allow] the problems that are expected
 * @property {import("playwright-core").BrowserContextOptions} [context]
 * @property {(page: Page) => Promise<unknown>} [prepare] runs before the page loads
 */

/** The milliseconds after which a wait fails. An election at the automatic pace can take 20 s on a busy machine. */
export const TIMEOUT = 45_000;

const NAMES = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];

const FLAGS = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  // Nothing but this machine exists: a stray request fails at once, and is reported below.
  "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
];

/** @returns {string} */
function executable() {
  const folders = (process.env.PATH ?? "").split(delimiter);
  const candidates = NAMES.flatMap((name) => folders.map((folder) => join(folder, name)));
  const found = process.env.CHROMIUM ?? candidates.find((path) => existsSync(path));
  if (!found) throw new Error("no Chromium found: install it, or set CHROMIUM to its path");
  return found;
}

/**
 * @param {string[]} [moreFlags]
 * @returns {Promise<Browser>}
 */
export const launch = (moreFlags = []) =>
  chromium.launch({ executablePath: executable(), args: [...FLAGS, ...moreFlags] });

/**
 * Opens a page in a new context, or in a tab that an earlier call returned.
 * @param {Browser} browser
 * @param {Server} server
 * @param {Options} [options]
 * @param {Tab | null} [usedTab]
 * @returns {Promise<Opened>}
 */
export async function open(browser, server, options = {}, usedTab = null) {
  const { viewport = { width: 1280, height: 800 }, colorScheme = "light", reducedMotion = "no-preference" } = options;
  const { path = "", query = "", hash = "", url = server.url(`${path}${query}${hash}`) } = options;
  const { wait = "html[data-boot=ready]", allow, prepare } = options;
  const looks = { colorScheme, reducedMotion };
  const tab = usedTab ?? (await newTab(browser, { viewport, ...looks, ...options.context }));
  const { page, context } = tab;
  if (usedTab) await Promise.all([page.setViewportSize(viewport), page.emulateMedia(looks)]);
  const problems = collectProblems(page, [server.origin, new URL(url).origin]);
  try {
    await prepare?.(page);
    await page.goto(url, { waitUntil: options.waitUntil });
    if (wait) await page.locator(wait).waitFor({ state: "attached" });
  } catch (error) {
    await context.close();
    const said = problems.length > 0 ? `\nThe page said:\n${problems.join("\n")}` : "";
    throw new Error(`${error instanceof Error ? error.message : error}${said}`, { cause: error });
  }
  return {
    page,
    tab,
    problems: async () => problems.filter((problem) => !allow?.test(problem)),
    close: () => context.close(),
  };
}

/**
 * @param {Browser} browser
 * @param {import("playwright-core").BrowserContextOptions} options
 * @returns {Promise<Tab>}
 */
async function newTab(browser, options) {
  const context = await browser.newContext({ serviceWorkers: "block", ...options });
  context.setDefaultTimeout(TIMEOUT);
  return { page: await context.newPage(), context };
}

/**
 * Returns a list that grows with each problem.
 * @param {Page} page
 * @param {string[]} origins those from which the page may load files
 * @returns {string[]}
 */
function collectProblems(page, origins) {
  /** @type {string[]} */
  const problems = [];
  page.on("console", (message) => {
    // Playwright prints this message because `newTab` blocks service workers.
    const isRefusal = message.text() === "Service Worker registration blocked by Playwright";
    // On a busy machine, a module can arrive late.
    const isLate = /was preloaded using link preload but not used within a few seconds/.test(message.text());
    if (["error", "warning"].includes(message.type()) && !isRefusal && !isLate) {
      problems.push(`console ${message.type()}: ${message.text()} (${message.location().url})`);
    }
  });
  page.on("pageerror", (error) => problems.push(`uncaught: ${error.stack ?? error}`));
  page.on("crash", () => problems.push("the page crashed"));
  page.on("request", (request) => {
    const url = new URL(request.url());
    const isLocal = ["data:", "blob:", "about:"].includes(url.protocol);
    if (!isLocal && !origins.includes(url.origin)) problems.push(`fetched from elsewhere: ${url}`);
  });
  page.on("response", (response) => {
    if (response.status() >= 400) problems.push(`${response.status()}: ${response.url()}`);
  });
  return problems;
}
