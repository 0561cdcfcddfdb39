// A user whose actions are measured. The cost of an action is the CPU time of the longest task on the page's main
// thread, from the action until the page has its result and is calm again.
//
// Playwright looks for an element on that thread too, so each action finds its element before the measurement.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { launch, open } from "../lib/browser.mjs";
import { openLink } from "../lib/play.mjs";
import { tasks, traced } from "../lib/trace.mjs";

/** The CPU time in milliseconds after which a page that does not answer is given up. */
export const LIMIT = 20_000;

/** The longest wait for a result while the page answers. Grading the largest class replays 10,000 runs. */
const RESULT_MILLIS = 300_000;

/** The wait after an action. It is longer than the pause after which the Text tab runs its text. */
const CALM_MILLIS = 300;

/** The end of a visit whose page does not answer. */
class Frozen extends Error {}

/** Makes a visit in a browser of its own. Returns the cost of each action; `Infinity` for one that did not end. */
export async function costsOf(server, visit) {
  const user = new User(await launch(), server);
  try {
    await visit(user);
    await user.checkProblems();
  } catch (error) {
    if (!(error instanceof Frozen)) throw error;
  } finally {
    await user.leave();
  }
  return user.costs;
}

/** The last argument of an action is its result: a selector, or a pattern for the text of the page. */
class User {
  costs = new Map();
  page;
  #browser;
  #server;
  #problems = [];
  #folder = mkdtempSync(join(tmpdir(), "raft-bench-"));

  constructor(browser, server) {
    this.#browser = browser;
    this.#server = server;
  }

  /** Opens a link in an empty browser that has these stored values, and waits until its run stands still. */
  async open(hash, values = {}) {
    await this.page?.context().close();
    const store = (values) => {
      for (const [name, value] of Object.entries(values)) localStorage[`raft-playground.${name}`] ??= value;
    };
    const { page, problems } = await open(this.#browser, this.#server, {
      hash,
      stored: ["tools", "panel"],
      paused: true,
      context: { permissions: ["clipboard-read", "clipboard-write"] },
      prepare: (page) => page.addInitScript(store, values),
    });
    this.page = page;
    this.#problems.push(problems);
    if (await page.getByText("could not be opened").count()) throw new Error(`${hash} does not open`);
    await page.getByRole("progressbar").waitFor({ state: "detached" });
    await page.evaluate(becomeCalm, CALM_MILLIS);
    return page;
  }

  async click(name, locator, result) {
    const element = await inView(locator);
    await this.#measure(name, () => element.click({ force: true, timeout: 0 }), result);
  }

  press(name, key, result) {
    return this.#measure(name, () => this.page.keyboard.press(key), result);
  }

  /** Goes to another link in the same page. */
  follow(name, hash, result) {
    return this.#measure(name, () => openLink(this.page, hash), result);
  }

  async choose(name, locator, label, result) {
    const list = await inView(locator);
    await this.#measure(name, () => list.selectOption({ label }, { timeout: 0 }), result);
  }

  /** Replaces the text of a field through the clipboard. */
  async paste(name, locator, text, result) {
    await locator.focus();
    await this.page.evaluate((text) => navigator.clipboard.writeText(text), text);
    await this.page.keyboard.press("ControlOrMeta+a");
    await this.press(name, "ControlOrMeta+v", result);
  }

  async chooseFile(name, locator, fileName, text, result) {
    const path = join(this.#folder, fileName);
    writeFileSync(path, text);
    const field = await locator.elementHandle();
    await this.#measure(name, () => field.setInputFiles(path, { timeout: 0 }), result);
  }

  async checkProblems() {
    const found = (await Promise.all(this.#problems.map((problems) => problems()))).flat();
    if (found.length > 0) throw new Error(found.join("\n"));
  }

  async leave() {
    await this.#browser.close();
    rmSync(this.#folder, { recursive: true });
  }

  async #measure(name, act, result = "body") {
    const { page } = this;
    const measured = traced(page, async () => {
      await act();
      await page.waitForFunction(isShown, result, { polling: 100, timeout: RESULT_MILLIS });
      await page.evaluate(becomeCalm, CALM_MILLIS);
    });

    const ended = new AbortController();
    try {
      const events = await Promise.race([measured, this.#watch(ended.signal)]);
      this.costs.set(name, Math.max(...tasks(events).map(({ cpu }) => cpu)));
    } catch (error) {
      if (!(error instanceof Frozen)) throw new Error(`${name}: ${error.message}`, { cause: error });
      this.costs.set(name, Infinity);
      throw error;
    } finally {
      ended.abort();
    }
  }

  /** Fails once the page has not answered for `LIMIT`. A trace lacks a task that has not ended. */
  async #watch(signal) {
    const session = await this.#browser.newBrowserCDPSession();
    const cpuMillis = async () => {
      const { processInfo } = await session.send("SystemInfo.getProcessInfo");
      return 1_000 * Math.max(...processInfo.filter(({ type }) => type === "renderer").map(({ cpuTime }) => cpuTime));
    };

    while (!signal.aborted) {
      const answer = this.page.evaluate(() => true).catch(() => true);
      const start = await cpuMillis();
      while (!(await Promise.race([answer, sleep(500, false)]))) {
        if ((await cpuMillis()) - start > LIMIT) throw new Frozen();
      }
      await sleep(500);
    }
  }
}

/** Returns an element after scrolling to it, so that the browser also paints the result below it. */
async function inView(locator) {
  const element = await locator.first().elementHandle();
  await element.evaluate((element) => element.scrollIntoView({ block: "center" }));
  return element;
}

/** Runs in the page. */
function isShown(result) {
  return typeof result === "string" ? document.querySelector(result) !== null : result.test(document.body.textContent);
}

/** Runs in the page: waits for a timer, and for the frame after it. */
async function becomeCalm(millis) {
  await new Promise((done) => setTimeout(done, millis));
  await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
}
