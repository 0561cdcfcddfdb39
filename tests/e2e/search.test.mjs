// The search for a schedule that violates a safety property: with a worker, without one, and cancelled.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { staysTheSame } from "./lib/frames.mjs";
import { button, counts, play, showEvents, speed, state, until } from "./lib/play.mjs";
import { serveHost, servePage, STRICT_POLICY } from "./lib/server.mjs";

const openPage = pages({ before, after });

const banner = (page) => page.getByRole("note").filter({ hasText: "of Raft" });
const fall = (page) => page.getByRole("region", { name: "Violated safety property" });

const hunt = (page) => page.getByRole("region", { name: "Find a run that violates a safety property" });
const says = (page) => hunt(page).getByRole("status");
const OLD_TERM = `#text=${encodeURIComponent("raft 1\nseed 3\nbug commit-old-term\n")}`;

test("the old-term commit is found and made short, and opens as a scenario", async (t) => {
  const page = await openPage(t, { stored: ["tools"], hash: OLD_TERM, paused: true });
  await page.keyboard.press("!");
  await axe(page);
  await hunt(page).getByRole("button", { name: "Search for a violation" }).click();
  const open = hunt(page).getByRole("button", { name: "Open it" });
  await open.waitFor({ timeout: 90_000 });
  const said = await says(page).innerText();
  assert.match(said, /^Leader Completeness is violated in \d+ steps on \d+ servers/);
  const { events, seconds } = counts(said);
  t.diagnostic(`${said} That is ${Math.round(events / seconds)} events a second.`);
  await axe(page);
  await open.press("Enter");
  await page.getByText("A test of Leader Completeness, found with commit-old-term").first().waitFor();
  await banner(page).waitFor();
  await until(page, "it plays by itself", (now) => now.t > 0);
  await speed(page, "10×");
  for (let stops = 0; stops < 8 && !(await fall(page).count()); stops += 1) {
    await play(page);
    await until(page, "it stops", ({ playing }) => !playing);
  }
  await fall(page).getByText(/Leader Completeness is violated/).waitFor();
  await showEvents(page);
  assert.equal(await page.locator(".story > li", { hasText: /Leader Completeness is violated/ }).count(), 1);
});

test("a search finds how a rule of the reader fails", async (t) => {
  const page = await openPage(t, { hash: `#text=${encodeURIComponent("raft 1\nrule may-vote-for = true\n")}`, paused: true });
  await page.keyboard.press("!");
  await page.getByRole("button", { name: "Search for a violation" }).click();
  const open = hunt(page).getByRole("button", { name: "Open it" });
  await open.waitFor({ timeout: 90_000 });
  assert.match(await says(page).innerText(), /^Election Safety is violated in \d+ steps on \d+ servers/);
  await open.press("Enter");
  await page.getByText("A test of Election Safety, found with the rule may-vote-for").first().waitFor();
  await page.getByRole("note").getByText("This run has its own rule: may-vote-for = true").waitFor();
});

test("a search can be cancelled, the picture goes on meanwhile, and other rules get a new search", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  await until(page, "a leader", ({ servers }) => servers.some(({ role }) => role === "leader"));
  await page.keyboard.press("!");
  await hunt(page).getByRole("button", { name: "Search for a violation" }).click();
  await says(page).getByText(/^No violation yet in [\d,]+ run/).waitFor();
  const { t: from } = await state(page);
  await until(page, "the run goes on", ({ t: now }) => now > from + 10_000);
  await says(page).getByText(/^No violation yet in [\d,]+ run/).waitFor();
  await hunt(page).getByRole("button", { name: "Cancel" }).click();
  await says(page).getByText(/^Cancelled\. No violation in [\d,]+ run/).waitFor();
  await staysTheSame(page, () => says(page).innerText(), "it has ended");
  await hunt(page).getByRole("button", { name: "Search for a violation" }).waitFor();

  await page.getByRole("switch", { name: "One vote per term" }).click();
  await says(page).getByText(/^Cancelled/).waitFor({ state: "detached" });
  await button(hunt(page), "Search for a violation").click();
  await says(page).getByText(/^Election Safety is violated/).waitFor({ timeout: 90_000 });
});

test("from the moment that is shown: what was there stays, and the rest is found", async (t) => {
  const text = "raft 1\nservers 3\nseed 3\nbug no-uptodate-check\nat 400ms write x=1\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=1s`, reducedMotion: "reduce" });
  await page.keyboard.press("!");
  await button(hunt(page), "Options").click();
  await hunt(page).getByRole("combobox", { name: "From" }).selectOption("this run at this time");
  await hunt(page).getByRole("textbox", { name: "Faults per run" }).fill("2 cats");
  await hunt(page).getByRole("alert").getByText(/cats/).waitFor();
  await hunt(page).getByRole("textbox", { name: "Faults per run" }).fill("3 crashes, 6 drops, 3 partitions");
  await hunt(page).getByRole("button", { name: "Search for a violation" }).click();
  await hunt(page).getByRole("button", { name: "Open it" }).click({ timeout: 90_000 });
  await until(page, "where it parts", ({ t: at }) => at === 1_000_000);
  await button(page, /^Share/).click();
  assert.match(await page.getByRole("textbox", { name: "The same as text" }).inputValue(), /at 400ms write x=1\n/);
});

test("where there is no worker it works between frames", async (t) => {
  const page = await openPage(t, {
    hash: OLD_TERM.replace("commit-old-term", "double-vote"),
    prepare: (fresh) => fresh.addInitScript(() => delete globalThis.Worker),
  });
  await page.keyboard.press("!");
  await hunt(page).getByRole("button", { name: "Search for a violation" }).click();
  await hunt(page).getByRole("button", { name: "Open it" }).waitFor({ timeout: 90_000 });
  assert.match(await says(page).innerText(), /^Election Safety is violated/);
});

test("where a policy refuses workers, and in a sandboxed frame, too", async (t) => {
  const server = await servePage({ policy: STRICT_POLICY.replace("worker-src 'self'", "worker-src 'none'") });
  t.after(server.close);
  const hash = OLD_TERM.replace("commit-old-term", "double-vote");
  const page = await openPage(t, { stored: ["panel"], url: server.url(hash), allow: /worker/i });
  const host = await serveHost(openPage.server.url(hash), { width: 1200, height: 760 });
  t.after(host.close);
  const outer = await openPage(t, { url: host.url, wait: null, allow: /worker/i });
  for (const place of [page, outer.frameLocator("iframe")]) {
    await place.getByRole("tab", { name: "Rules" }).click();
    await hunt(place).getByRole("button", { name: "Search for a violation" }).click();
    await hunt(place).getByRole("button", { name: "Open it" }).waitFor({ timeout: 90_000 });
  }
});
