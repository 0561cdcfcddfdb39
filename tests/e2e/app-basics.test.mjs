// The page runs a cluster: it elects a leader, commits a write and replaces a crashed leader.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { button, leader, openAction, showEvents, skipElection, speed, until } from "./lib/play.mjs";
import { serveHost } from "./lib/server.mjs";

const openPage = pages({ before, after });

test("five servers elect one leader, and the story says so", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await showEvents(page);
  const now = await until(page, "a leader", leader);
  assert.equal(now.servers.length, 5);
  assert.equal(now.servers.filter(({ role }) => role === "leader").length, 1);
  const { id, term } = leader(now);
  await page.getByText(new RegExp(`${id} becomes the leader of term ${term}`)).first().waitFor();
  await page.getByRole("button", { name: new RegExp(`^${id} leader`) }).waitFor();
});

test("a write reaches a majority and is committed", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await showEvents(page);
  await skipElection(page);
  await button(page, /^Write/).click();
  const field = page.getByRole("textbox").first();
  if (await field.isVisible()) {
    await field.fill("x=1");
    await field.press("Enter");
  }
  await speed(page, "1×");
  const now = await until(page, "a commit on all", ({ servers }) => servers.every(({ commit }) => commit >= 2));
  assert.ok(now.servers.every(({ log }) => log.length >= 2));
  await page.getByText(/C1 is told that x=1 succeeded/).first().waitFor();
});

test("a crashed leader is replaced, in a newer term, and comes back as a follower", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  const first = leader(await skipElection(page));
  await button(page, /^Crash (the )?leader/).click();
  await until(page, "the crash", ({ servers }) => servers.some(({ id, role }) => id === first.id && role === "down"));
  await speed(page, "1×");
  const now = await until(page, "another leader", (now) => leader(now) && leader(now).id !== first.id);
  assert.ok(leader(now).term > first.term);
  await page.keyboard.press(first.id.slice(1));
  await page.keyboard.press("c");
  await until(page, "the restart", ({ servers }) => servers.every(({ up }) => up));
  await until(page, "it follows", ({ servers }) => servers.find(({ id }) => id === first.id).role === "follower");
});

test("in a sandbox that submits no form: writes and conditions, by button and by Enter", async (t) => {
  const host = await serveHost(openPage.server.url("#demo=leader-crash&at=300ms"), { width: 1200, height: 760 });
  t.after(host.close);
  const page = await openPage(t, { url: host.url, wait: null });
  const frame = page.frameLocator("iframe");
  await openAction(frame, "Write or read …");
  const card = frame.getByRole("dialog", { name: "Write" });
  const field = card.getByRole("textbox", { name: "Key and value" });
  await field.fill("nothing");
  await field.press("Enter");
  await card.getByRole("alert").getByText(/Write a key and a value/).waitFor();
  await field.fill("a=1");
  await field.press("Enter");
  await card.getByRole("button", { name: "Close" }).click();
  await frame.getByRole("tab", { name: "Events" }).click();
  await frame.getByRole("tabpanel").getByText(/sends a=1/).first().waitFor();

  await frame.getByRole("button", { name: "Go to …" }).click();
  const condition = frame.getByRole("combobox", { name: "Condition" });
  await condition.fill("commit >= 3 on all");
  await condition.press("Enter");
  await frame.getByText(/^At .*: commit >= 3 on all\.$/).waitFor();
});

test("a valid read clears the error of the write card", async (t) => {
  const page = await openPage(t, { hash: "#demo=leader-crash&at=300ms&in=tools" });
  await openAction(page, "Write or read …");
  const card = page.getByRole("dialog", { name: "Write" });
  const field = card.getByRole("textbox", { name: "Key and value" });
  await field.fill("x");
  await field.press("Enter");
  await card.getByRole("alert").waitFor();

  await card.getByRole("button", { name: "Read", exact: true }).click();
  await card.getByRole("alert").waitFor({ state: "detached" });
});
