// Helpers that use the page as a person does, by roles and names. They read the state by `get-state` of the
// embed protocol, as any page can.

import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

import { TIMEOUT } from "../../../xtask/built-page/browser.mjs";
import { command } from "../../../xtask/built-page/visitor.mjs";
import { poll } from "./poll.mjs";

export { command, TIMEOUT };

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

/** The state of the run. */
export const state = async (page) => (await command(page, "get-state")).value;

/** Waits until the state is so, and gives it. */
export const until = (page, what, holds, timeout) => poll(what, () => state(page), holds, timeout);

/** The leader of the newest term: an old one may not know that it leads no more. */
export const leader = (state) =>
  state.servers.filter(({ role }) => role === "leader").sort((a, b) => a.term - b.term).at(-1);

/** Skips the slow motion of the first election, lets the run play on, and returns its state. */
export async function skipElection(page) {
  for (let now = await state(page); !leader(now); now = await state(page)) {
    if (now.t > 2_000_000) throw new Error(`no leader is elected: ${JSON.stringify(now)}`);
    await command(page, "seek", { t: now.t + 50_000 });
  }
  await command(page, "play");
  return state(page);
}

/** A button by its name. */
export const button = (page, name) => page.getByRole("button", { name }).first();

/** Opens the side panel if it is folded. */
async function openPanel(page) {
  const toggle = page.locator(".panel-toggle");
  if ((await toggle.getAttribute("aria-expanded")) === "false") await toggle.click();
}

/** Opens a tab of the side panel. */
export async function openTab(page, name) {
  await openPanel(page);
  await page.getByRole("tab", { name, exact: true }).click();
}

/** Opens the event list, in any language. */
export async function showEvents(page) {
  await openPanel(page);
  await page.locator("#tab-story").click();
}

/** Opens the Settings panel, and then the menus or groups and the buttons with these names. Returns the panel. */
export async function openSettings(page, ...names) {
  await page.locator(".bar").waitFor();
  // A wide window has only the tab.
  const hasButton = await page.locator("#open-settings").isVisible();
  if (!hasButton) await openTab(page, "Settings");
  for (const name of hasButton ? ["Settings", ...names] : names) {
    const control = page.getByRole("button", { name, exact: true });
    if ((await control.getAttribute("aria-expanded")) !== "true") await control.click();
  }
  return page.locator(".settings-panel");
}

/** Starts a new cluster. `choices` has the option of each list by its name, such as `{ Servers: "3" }`. */
export async function newCluster(page, choices) {
  const panel = await openSettings(page, "New cluster");
  for (const [name, label] of Object.entries(choices)) await panel.getByRole("combobox", { name }).selectOption({ label });
  await button(panel, /^Start$/).click();
}

/** Opens the card with more actions, and then the card of the button with this name. */
export async function openAction(page, name) {
  await page.locator("#open-more").click();
  await button(page, name).click();
}

/** A link by its name. */
export const link = (page, name) => page.getByRole("link", { name }).first();

/** Pastes a text with several lines into the field that has the focus. */
export const paste = (page, text) =>
  page.evaluate((text) => {
    const data = new DataTransfer();
    data.setData("text", text);
    document.activeElement.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true }));
  }, text);

/** Chooses how fast time runs. */
export const speed = (page, value) => page.getByRole("combobox", { name: /speed/i }).selectOption(value);

/** Lets time run, if it does not. */
export async function play(page) {
  if (!(await state(page)).playing) await button(page, /^Play$/).click();
}

/** Lets time stand still, whether it ran or not. */
export async function pause(page) {
  const end = Date.now() + TIMEOUT;
  // A click takes several frames, and those of a heavy load are slow.
  for (let attempt = 1; ; attempt += 1) {
    const now = await state(page);
    if (!now.playing) return now;
    if (Date.now() > end) throw new Error(`it does not stand still; it is ${JSON.stringify(now)}`);
    // It may come to a stop of the scenario before the press arrives: then that press lets it go on.
    await button(page, /^Pause$/).click({ timeout: 5_000 * attempt }).catch(() => {});
  }
}

/** So many events forward. */
export async function step(page, events) {
  for (let n = 0; n < events; n += 1) await page.keyboard.press("ArrowRight");
  return state(page);
}

/** Goes to a moment in microseconds, as one who writes it down. */
export async function goTo(page, t) {
  const card = page.getByRole("dialog", { name: "Go to an event" });
  const stays = await card.isVisible();
  if (!stays) await button(page, "Go to …").click();
  const field = card.getByRole("textbox", { name: "Go to this time" });
  await field.fill(`${t}us`);
  await field.press("Enter");
  const there = await until(page, `${t} µs`, (now) => now.t === t && !now.playing, 60_000);
  if (!stays) await card.getByRole("button", { name: "Close" }).click();
  return there;
}

/** Opens another run on the same page, by its link. */
export const openLink = (page, link) => page.evaluate((link) => (location.hash = link), link);

/**
 * Presses the scrub bar at a share of what it shows, and gives the moment there: where the hand is, in
 * microseconds. A tap on a telephone is the same press.
 */
export async function scrubTo(page, share) {
  const box = await page.getByRole("slider", { name: "Time", exact: true }).boundingBox();
  // The free space at both ends of the bar.
  const pad = 34;
  await page.mouse.click(box.x + pad + (box.width - 2 * pad) * share, box.y + box.height / 2);
  return (await until(page, "paused", (now) => !now.playing)).t;
}

/** Lets time run until a moment, as one who watches. */
export async function playUntil(page, t) {
  await play(page);
  await until(page, `${t} µs`, (now) => now.t >= t || !now.playing, 60_000);
  return (await pause(page)).t;
}

/** A moment in the words of the page. */
export const inWords = (t) => `${Math.floor(t / 1_000)}.${Math.floor((t % 1_000) / 100)} ms`;

/** The text of the run, as the share dialog gives it. */
export async function scenario(page) {
  await page.keyboard.press("s");
  const field = page.getByRole("textbox", { name: "The same as text" });
  const text = await field.inputValue();
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  return text;
}

/** The counts in the result of a search. */
export function counts(text) {
  const [, runs, events, seconds] = /(\d+) runs? (\d+) events ([\d.]+) s/.exec(text.replaceAll(",", "")) ?? [];
  return { runs: Number(runs), events: Number(events), seconds: Number(seconds) };
}

/** The command line, for what a page must agree with. */
export const raftlab = (...words) => execFileSync(raftlabPath(), words, FROM);

/** The path of the command line: the one that `RAFTLAB` names, or one that is built when it is first asked for. */
export function raftlabPath() {
  built ??= execFileSync("cargo", ["build", "--quiet", "--package", "raftlab", "--message-format", "json"], FROM)
    .split("\n")
    .filter(Boolean)
    .map((line) => JSON.parse(line).executable)
    .find(Boolean);
  return built;
}

let built = process.env.RAFTLAB;
const FROM = { cwd: ROOT, encoding: "utf8" };

/** Plays the figure of an embedding page until the next event. Returns its simulated time. */
export async function playFigure(page) {
  await page.waitForFunction(() => customElements.get("raft-playground") !== undefined);
  return page.locator("raft-playground").evaluate(async (figure) => {
    // A story reports its opening caption before any time passes.
    const moved = new Promise((event) => figure.addEventListener("event", ({ detail }) => detail.t > 0 && event()));
    await figure.play();
    await moved;
    return (await figure.state()).t;
  });
}
