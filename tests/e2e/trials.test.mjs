// The trials of "Try this", and embeds with charts and sliders. `tests/it/trials.rs` checks the figures of each trial.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { chooseSection, openLibrary } from "./lib/library.mjs";
import { eventually, fragment } from "./lib/place.mjs";
import { button, link, openLink, openSettings, pause } from "./lib/play.mjs";
import { serveSite } from "./lib/server.mjs";
import { chooseForm } from "./lib/share.mjs";

const openPage = pages({ before, after });

const card = (page, name) => page.getByRole("region", { name });
const figures = (page) => page.locator(".trial tbody td").allTextContents();
const waitForRates = (page, rates) =>
  page.getByRole("row", { name: `Commits per second ${rates}`, exact: true }).waitFor({ timeout: 60_000 });

async function typeBatch(part, entries) {
  const field = part.getByRole("textbox", { name: "Entries per message, value" });
  await field.fill(entries);
  await field.press("Enter");
}

test("a trial measures a change, and keeps its figures after Back, a reload and in a share link", async (t) => {
  const page = await openPage(t, { hash: "#sandbox" });
  await openSettings(page);
  await button(page, "Try this").click();
  await button(page, /^Batch size/).click();
  await waitForRates(page, "400 –");
  assert.equal(await fragment(page), "#trial=batch");
  const trial = card(page, "Batch size");
  const reason = trial.getByText(/at most one batch per round trip/);
  assert.equal(await reason.count(), 0);
  await typeBatch(trial, "16");
  await waitForRates(page, "400 800");
  await reason.waitFor();
  await pause(page);
  assert.match(await fragment(page), /^#s2\..*&trial=batch/);
  const measured = await figures(page);
  const checkFigures = async () => assert.deepEqual(await eventually(() => figures(page), measured), measured);
  await axe(page);

  await button(trial, "Start again").click();
  await waitForRates(page, "400 –");
  await page.goBack();
  await checkFigures();
  await page.reload();
  await checkFigures();

  await button(page, "Share").click();
  const shared = await link(page, "Open as the recipient").getAttribute("href");
  await page.keyboard.press("Escape");
  await button(trial, "Close the trial").click();
  await trial.waitFor({ state: "detached" });
  assert.doesNotMatch(await fragment(page), /trial=/);
  await openLink(page, new URL(shared).hash);
  await checkFigures();
});

test("a chapter and the search lead to trials, and an unknown name is an error", async (t) => {
  const page = await openPage(t, { hash: "#lesson=silent-leader&stop=8", reducedMotion: "reduce" });
  await link(page, "Late heartbeats").click();
  await card(page, "Late heartbeats").waitFor();
  await link(page, "Back to the chapter").waitFor();
  await openLibrary(page);
  await page.locator("#library-words").fill("where should the leader of three regions be?");
  await page.getByRole("option", { name: /^Try this: A distant leader/ }).click();
  await button(card(page, "A distant leader"), /^S4/).click();
  await page.getByText("Play the run for at least 1 s of simulated time to measure the effect.").waitFor();
  await openLink(page, "#trial=bach");
  await page
    .locator(".notice")
    .getByText(/No trial has this name.*pipelining, batch/)
    .waitFor();
});

test("the snippets of Share embed a trial, and a run with chosen settings", async (t) => {
  const page = await openPage(t, { hash: "#library", reducedMotion: "reduce" });
  // A release names its published URL.
  const snippet = async () =>
    (await page.locator("#share-embed").inputValue()).replace(
      /(?<=src=")[^"]*?(?=\?embed|embed\/v1)/,
      openPage.server.url(),
    );
  await chooseSection(page, "Try this");
  await button(page, "Embed: Batch size").click();
  const iframe = await snippet();
  await page.keyboard.press("Escape");
  await waitForRates(page, "400 –");
  await button(page, "Close the trial").click();
  await chooseForm(page, "Component");
  await page.getByText("Settings that readers can change").click();
  for (const name of ["Entries per message", "Writes per second"]) await page.getByRole("checkbox", { name }).check();
  const component = await snippet();
  assert.match(component, / charts="1" settings="batch,load" /);

  const site = await serveSite({
    "/": `<!doctype html><title>A post</title><div style="width:640px">${iframe}${component}</div>`,
  });
  t.after(site.close);
  const post = await openPage(t, { url: site.url(), wait: null });
  const hiddenPixels = (embed) => embed.locator(".dashboard").evaluate((it) => it.scrollHeight - it.clientHeight);

  const trial = post.locator("div > iframe").contentFrame();
  await waitForRates(trial, "400 –");
  await trial.locator(".load-charts").waitFor();
  const top = async (selector) => (await trial.locator(selector).boundingBox()).y;
  assert.ok((await top("#trial-title")) < (await top(".picture")), "the question comes first");
  await typeBatch(trial, "4");
  await waitForRates(trial, "400 200");
  assert.equal(await hiddenPixels(trial), 0);
  await button(trial, "Pause").click();

  const element = post.locator("raft-playground");
  await element.scrollIntoViewIfNeeded();
  const run = element.locator("iframe").contentFrame();
  await run.locator(".load-value", { hasText: "400 committed" }).waitFor();
  assert.equal(await run.locator(".dashboard").getByRole("slider").count(), 2);
  await typeBatch(run, "12");
  await run.locator(".load-value", { hasText: "600 committed" }).waitFor({ timeout: 60_000 });
  assert.equal(await hiddenPixels(run), 0);

  const message = await element.evaluate((embed) => {
    embed.setAttribute("settings", "load,bacth");
    return new Promise((done) => embed.addEventListener("error", ({ detail }) => done(detail.message)));
  });
  assert.match(message, /“bacth” is not a setting. Did you mean “batch”\?/);
  await run.getByRole("alert").getByText(message).waitFor();
});

test("an iframe of the default height shows the controls of a trial above its whole picture", async (t) => {
  const page = await openPage(t, {
    query: "?embed=1",
    hash: "#trial=pipelining",
    viewport: { width: 640, height: 474 },
  });
  const bottom = (selector) => page.locator(selector).evaluate((it) => Math.round(it.getBoundingClientRect().bottom));
  await page.locator(".trial").getByRole("slider").waitFor();
  assert.ok((await bottom(".trial-question")) <= (await bottom(".dashboard")));
  await page.waitForFunction(
    () =>
      document.querySelector(".picture").getBoundingClientRect().bottom <=
      document.querySelector(".stage").getBoundingClientRect().bottom + 1,
  );
});

test("on a phone, the iframe of Share shows a trial with all its charts", async (t) => {
  const page = await openPage(t, { hash: "#library", reducedMotion: "reduce" });
  await chooseSection(page, "Try this");
  await button(page, "Embed: Batch size").click();
  const height = Number(/height="(\d+)"/.exec(await page.locator("#share-embed").inputValue())[1]);

  for (const name of ["batch", "far-leader"]) {
    const embed = await openPage(t, { query: "?embed=1", hash: `#trial=${name}`, viewport: { width: 343, height } });
    await embed.locator(".load-value").first().waitFor();
    assert.equal(await embed.locator(".dashboard").evaluate((it) => it.scrollHeight - it.clientHeight), 0, name);
  }
});
