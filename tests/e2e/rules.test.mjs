// The rules of Raft with their switches, the banner of a rule that is off, and the two facts of a violation.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, goTo, pause, play, speed, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const panel = (page) => page.getByRole("tabpanel", { name: "Rules" });
const rules = (page) => panel(page).getByRole("switch");
const banner = (page) => page.getByRole("note").filter({ hasText: "of Raft" });
const fall = (page) => page.getByRole("region", { name: "Violated safety property" });
const chip = (page) => page.locator("#open-violation");
const search = (page, words) => panel(page).getByRole("searchbox").fill(words);
const ONE_VOTE = /votes for at most one candidate/;
// Nobody wins with the paper's rules: two candidates of three, and the third votes once.
const TWO_CANDIDATES = `raft 1
servers 3
set network manual
set election-timeout 5s..6s
at 0ms timeout S1
timeout S3
after 10ms
deliver S1->S2 vote
deliver S2->S1 vote-reply
after 10ms
deliver S3->S2 vote
deliver S2->S3 vote-reply
`;

test("rules by topic, all in force, found by words", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  await page.keyboard.press("!");
  await panel(page).getByText("All rules are on.").waitFor();
  assert.equal(await rules(page).count(), 13);
  const topics = panel(page).getByRole("region").getByRole("button", { expanded: false, name: /^(?!About|Options|Write)/ });
  while ((await topics.count()) > 0) await topics.first().click();
  assert.equal(await panel(page).getByRole("switch", { checked: true }).count(), 46);
  const heights = await rules(page).evaluateAll((all) => all.map((rule) => rule.closest("li").offsetHeight));
  assert.ok(Math.max(...heights) < 30, `one line each: ${heights}`);
  await search(page, "own term of nobody");
  assert.equal(await rules(page).count(), 0);
  await panel(page).getByText("No rule matches.").waitFor();
  await search(page, "own term copies");
  assert.equal(await rules(page).count(), 1);
  await button(panel(page), /^About this rule/).click();
  await panel(page).getByText("Seen in: logcabin#44, canonical/raft#220, PySyncObj#169").filter({ visible: true }).waitFor();
  await axe(page);
});

test("a rule that is off: a banner, here, in its link and in a figure, until it is on again", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await until(page, "a leader", ({ servers }) => servers.some(({ role }) => role === "leader"));
  await pause(page);
  const before = await state(page);
  assert.equal(await banner(page).count(), 0);
  await page.getByRole("tab", { name: "Rules" }).click();
  await search(page, "at most one");
  const rule = rules(page).filter({ visible: true });
  await rule.press("Space");
  await banner(page).getByText(ONE_VOTE).waitFor();
  assert.equal(await rule.isChecked(), false);
  await panel(page).getByText("One rule is off. This run has no violation yet.").waitFor();
  await search(page, "");
  await button(panel(page), /^Elections$/).click();
  await rules(page).nth(1).waitFor({ state: "detached" });
  assert.equal(await rule.isChecked(), false, "it stays in view in a folded topic");
  assert.equal((await state(page)).t, before.t, "at the same moment");
  await axe(page);

  await button(page, /^Share/).click();
  const link = await page.getByRole("textbox", { name: "Link" }).inputValue();
  await page.keyboard.press("Escape");
  const hash = link.slice(link.indexOf("#"));
  for (const query of ["", "?embed=1"]) {
    const friend = await openPage(t, { query, hash, viewport: { width: 640, height: 400 } });
    await banner(friend).getByText(ONE_VOTE).waitFor();
    const box = await banner(friend).boundingBox();
    assert.ok(box.y >= 0 && box.y + box.height <= 400, `in sight: ${JSON.stringify(box)}`);
  }

  await panel(page).getByRole("button", { name: "All rules on" }).click();
  await banner(page).waitFor({ state: "detached" });
  assert.deepEqual(await state(page), before, "the very same run again");
});

test("without a rule the same run stops where a promise falls, and says what clashes", async (t) => {
  const viewport = { width: 1280, height: 1000 };
  const page = await openPage(t, { viewport, hash: `#text=${encodeURIComponent(TWO_CANDIDATES)}&at=500ms` });
  assert.deepEqual((await state(page)).violations, []);
  assert.equal(await fall(page).count(), 0);
  await page.keyboard.press("!");
  await search(page, "at most one");
  await rules(page).filter({ visible: true }).click();
  await page.locator(".violation-line").getByText(/Election Safety is violated/).waitFor();
  await panel(page).getByText("This run violates Election Safety.").waitFor();
  await chip(page).click();
  const { t: at, playing } = await state(page);
  assert.deepEqual([at, playing], [20_000, false], "it stands at that event");
  const facts = fall(page).getByRole("listitem").getByRole("button");
  assert.deepEqual(
    (await facts.allInnerTexts()).map((text) => text.split("\n")[0].trim()),
    ["S1 is the leader of term 1.", "but S3 is also the leader of term 1.", "S2 voted for both S1 and S3 in term 1."],
  );
  await fall(page).getByText("Rules violated before:").waitFor();
  await axe(page);
  // Each leads to where it came from, and back.
  const { digest } = await state(page);
  await facts.first().click();
  assert.notEqual((await state(page)).digest, digest);
  await fall(page).waitFor({ state: "detached" });
});

test("a shipped scenario of a rule opens from the list, and play stops where its promise falls", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  await page.keyboard.press("!");
  await search(page, "own term copies");
  await button(panel(page), /^About this rule/).click();
  await panel(page).getByRole("button", { name: "Watch it fail" }).filter({ visible: true }).click();
  await banner(page).waitFor();
  for (let stops = 0; stops < 8 && !(await chip(page).count()); stops += 1) {
    await speed(page, "10×");
    await play(page);
    await until(page, "it stops", ({ playing }) => !playing);
  }
  await chip(page).click();
  await fall(page).getByText(/Leader Completeness is violated/).waitFor();
});

test("a cluster that stands still is warned of, calmly, and says why when it is asked", async (t) => {
  const still = (page) => page.getByRole("note").filter({ hasText: "are up and connected" });
  const text = "raft 1\nservers 3\nset latency 400ms\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=20s` });
  await still(page).getByText(/^No leader for .*, although S1, S2 and S3 are up/).waitFor();
  const { warning, violations } = await state(page);
  assert.deepEqual([warning.what, warning.since, violations], ["no-leader", 0, []]);
  await axe(page);
  await still(page).getByRole("button", { name: "Why?" }).click();
  await page.getByRole("tabpanel").getByText(/^S1 is a candidate in term/).first().waitFor();
  await goTo(page, 1_000_000);
  await still(page).waitFor({ state: "detached" });
});

for (const viewport of [{ width: 390, height: 844 }, { width: 320, height: 568 }]) {
  test(`at ${viewport.width} px nothing is wider than the page`, async (t) => {
    const page = await openPage(t, { viewport, hash: "#demo=double-vote&at=500ms" });
    await banner(page).getByRole("button", { name: "Rules" }).click();
    await rules(page).first().waitFor();
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await axe(page);
  });
}

test("the list of rules has room, and its search hides nothing", async (t) => {
  const page = await openPage(t, { hash: "#demo=leader-crash&at=585ms" });
  await page.keyboard.press("!");
  const list = page.getByRole("tabpanel", { name: "Rules" });
  const { height } = await list.boundingBox();
  assert.ok(height > 340, `${height} px`);
  const search = await button(list, "Search for a violation").boundingBox();
  assert.ok(search.y < (await rules(page).first().boundingBox()).y, "the search for a violation comes first");
  assert.equal(await list.evaluate((pane) => pane.scrollTop), 0);
});

test("a rule that the reader writes: the run starts again with it, and stops at the violation", async (t) => {
  const viewport = { width: 1280, height: 1000 };
  const page = await openPage(t, { viewport, hash: `#text=${encodeURIComponent(TWO_CANDIDATES)}&at=500ms` });
  await page.keyboard.press("!");
  await button(panel(page), "Write the rules yourself").click();
  const rule = panel(page).getByRole("textbox", { name: "may-vote-for" });
  assert.equal(await rule.inputValue(), "voted-for = none or voted-for = candidate");
  await rule.fill("voted");
  await panel(page).getByText('Expected "voted-for" or "candidate", found "voted"').waitFor();
  await rule.fill("tr");
  await button(panel(page), "true").click();
  await panel(page).getByText("This rule is weaker than the paper's.").waitFor();
  // A field that is half scrolled out of view is too small to hit.
  await rule.evaluate((field) => field.closest("[tabindex='0']").scrollTo(0, 0));
  await axe(page);
  await rule.press("Enter");
  await page.locator(".violation-line").waitFor();
  await panel(page).getByText("One rule is edited.").waitFor();
  await button(panel(page), "Search for a violation").waitFor();
  await button(panel(page), "Use the paper's rule").click();
  await chip(page).waitFor({ state: "detached" });
  assert.equal(await rule.inputValue(), "voted-for = none or voted-for = candidate");
});

test("under load in a low window, both facts of a violation are in view", async (t) => {
  const hash = `#text=${encodeURIComponent(TWO_CANDIDATES.replace("servers 3", "servers 3\nbug double-vote\nset load 3000/s"))}&at=20ms`;
  const page = await openPage(t, { stored: ["panel"], viewport: { width: 1366, height: 650 }, hash });
  await page.locator(".load-charts").waitFor();
  const second = await fall(page).getByRole("listitem").nth(1).boundingBox();
  const card = await fall(page).boundingBox();
  assert.ok(second.y + second.height <= card.y + card.height, JSON.stringify([second, card]));
});

test("beside a violation, the banner on a phone still says what the servers do instead", async (t) => {
  const page = await openPage(t, { hash: "#demo=double-vote&at=20ms", viewport: { width: 390, height: 844 } });
  await page.locator(".violation-line").waitFor();
  assert.match(await banner(page).ariaSnapshot(), /Bug: A server votes for every candidate that asks\./);
  assert.ok(await banner(page).evaluate((note) => [...note.children].every((it) => it.scrollWidth <= it.clientWidth)));
});
